import { FieldError } from "../base/json.js";
import { isTokenTrouble, isTransient, type NodeOutcome } from "../transport/outcome.js";

/** Why an operation of a vault's client failed. */
export type VaultFailure =
  /** The vault was not reached, or is busy. The same call may succeed soon. */
  | "unavailable"
  | "refused"
  /** The vault contradicts the owner's signatures, or what this device saw before. After a restored backup, see `discardStore`. */
  | "untrustworthy"
  | "wrongRoot"
  /** Two roots open the account. A device can read; to change anything, recover the root and settle on it. */
  | "rootIsChanging"
  /** The account was deleted. If neither its owner nor the operator did that, the vault hides it. */
  | "accountGone"
  | "notFound"
  /** The grant was withdrawn, has expired or has not begun. */
  | "grantEnded"
  | "tooLarge"
  /** Other devices changed the account each time that this one tried. */
  | "contended"
  /** A reset has set the account aside, and another began in its place. `undoReset` brings it back. */
  | "replaced"
  /** Another device has stored something that the user did not know of. Nothing was done. */
  | "outdated"
  /** The account's keys were replaced, and the user has not confirmed this contact since. Or a request's warning is not confirmed. */
  | "unconfirmed"
  /** A business's request must not be shown or answered. The cause says why. */
  | "requestRefused";

/** The cause of a failure, if the user can do something about it. */
export type VaultCause =
  | "other"
  | "tokenRejected"
  | "accountFull"
  | "contentTooLarge"
  /** The account has uploaded several times its quota lately. Deleting does not help, but waiting does: see `outcome.refusal`. */
  | "uploadLimit"
  /** The vault shows other keys than a contact's invitation. The contact may have replaced them, so the user should ask for a new one. */
  | "contactKeysDiffer"
  /** The vault has no account of this contact. They have deleted it, or their invitation was changed. */
  | "contactGone"
  /** The browser has no room for the encrypted file. Uploads that wait take some. */
  | "deviceFull"
  /** The text has no link to a request, several, or one that is cut off, changed or too long. The user should copy it again. */
  | "linkDamaged"
  | "requestExpired"
  /** The request or invitation is for the users of another vault. */
  | "otherVault"
  /** The request comes from the device itself, and `allowLocalRequests` is not set. */
  | "localRequest"
  /** The website that the request names does not confirm it. The request may be forged. */
  | "domainMismatch"
  /** The website was not reached. A browser reports an answer without the CORS header in the same way. */
  | "domainUnreachable"
  /** A recovery sheet has opened the vault, so the client only lists and reads. */
  | "openedWithSheet"
  /** The vault has no pass of this sheet. The owner has stopped or deleted the sheet, or has deleted the vault. */
  | "passRejected"
  /** The vault shows no hybrid key of the reader, and `requireHybridKey` or `allowDowngrade` refuses the classical one. */
  | "noHybridKey"
  /** The user must first confirm or withdraw their paused shares. See `isPaused`. */
  | "sharingPaused"
  /** The vault's operator has suspended the account. Nothing is deleted, and only the operator can end this. */
  | "suspended";

const FAILURES = new Map<string | undefined, [VaultFailure, VaultCause?]>([
  ["RECORD_NOT_FOUND", ["notFound"]],
  ["NOT_GRANTED", ["grantEnded"]],
  ["GRANT_ENDED", ["grantEnded"]],
  // A vault has no other use for this reason.
  ["WRONG_STATE", ["refused", "suspended"]],
  ["CHANGED", ["contended"]],
  ["TOO_LARGE", ["tooLarge", "contentTooLarge"]],
  ["QUOTA_EXCEEDED", ["tooLarge", "accountFull"]],
]);

/** An operation failed. Its fields say why; its message is for developers. */
export class VaultError extends Error {
  override readonly name = "VaultError";
  override readonly cause: VaultCause;
  /** How the call to the vault ended, if that is the reason. */
  readonly outcome: NodeOutcome | undefined;
  /** The vault's answer was lost, and it may have made the change. Most calls can be repeated safely; see docs/apps/vault.md. */
  readonly mayHaveChanged: boolean;
  /** With `untrustworthy`: the vault lacks changes that this device saw. A vault that was restored from a backup does that. */
  readonly lacksChanges: boolean;
  /** With `contentTooLarge`: the limit in bytes, if this device knows it. It applies to the encrypted file, which is slightly larger. */
  readonly maxBytes: number | undefined;

  /** @internal */
  constructor(
    readonly failure: VaultFailure,
    message: string,
    details: Partial<Pick<VaultError, "cause" | "outcome" | "mayHaveChanged" | "lacksChanges" | "maxBytes">> = {},
  ) {
    super(message);
    this.cause = details.cause ?? "other";
    this.outcome = details.outcome;
    this.mayHaveChanged = details.mayHaveChanged ?? false;
    this.lacksChanges = details.lacksChanges ?? false;
    this.maxBytes = details.maxBytes;
  }

  get isTransient(): boolean {
    return this.failure === "unavailable" || this.failure === "contended" || this.cause === "domainUnreachable";
  }
}

export function errorOf(outcome: NodeOutcome): VaultError {
  const [failure, usualCause] = FAILURES.get(outcome.refusal?.reason) ?? [isTransient(outcome) ? "unavailable" : "refused"];
  // Asks have a limit of their own, so deleting items would not help.
  const cause = outcome.refusal?.field === "ask" ? undefined : usualCause;
  const isUploadLimit = cause === "accountFull" && outcome.refusal?.retryAfterMs !== undefined;
  return new VaultError(failure, `the vault failed: ${outcome.explanation}`, {
    outcome,
    cause: isTokenTrouble(outcome) ? "tokenRejected" : isUploadLimit ? "uploadLimit" : cause,
  });
}

export function isFailure(thrown: unknown, failure: VaultFailure): thrown is VaultError {
  return thrown instanceof VaultError && thrown.failure === failure;
}

/** Rethrows the failure of a call that changes something. If the vault's answer was lost, it may have done the call. */
export function withDoubt(thrown: unknown): never {
  throw isFailure(thrown, "unavailable")
    ? new VaultError(thrown.failure, thrown.message, { outcome: thrown.outcome, mayHaveChanged: true })
    : thrown;
}

export function contradiction(why: string, lacksChanges = false): VaultError {
  return new VaultError("untrustworthy", `do not trust the vault: ${why}`, { lacksChanges });
}

/** Reads what the vault sent. A malformed object in it is the vault's fault. */
export async function fromVault<T>(reading: () => Promise<T>): Promise<T> {
  try {
    return await reading();
  } catch (thrown) {
    throw thrown instanceof FieldError ? contradiction(thrown.message) : thrown;
  }
}
