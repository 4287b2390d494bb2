import { CustodyError, TokenRejectedError } from "../custody/errors.js";

const PROBLEMS = {
  notNew: "the user has a key or a vault already; unlock it",
  otherKey: "this is another key than that of the user's vault or account",
  shortKey: "a key of fewer than 32 bytes opens no vault",
  otherSheet: "this sheet is not the user's own, or its key does not open their vault",
  passkeyRemoved: "the vault no longer knows this passkey",
  otherPasskey: "this passkey does not open its slot",
  notAtService: "the service must not keep or give this user's key",
  serviceFails: "the service's nodes failed; the cause says how",
  noSecret: "this key has no secret; to give the user one, call replaceKey with the goal move",
  needsSecret: "this needs the user's secret; call confirm first",
  needsFreshStart: "no stored owner key can change this secret; if this is the user's present key, offer a freshStart",
  noFreeStart: "the custodians keep a key under every number",
  nodesMissing: "a deletion needs every custodian; nothing was deleted",
  keyStillNeeded: "the key stays, because it opens a vault that a reset has set aside",
  earlierSecret: "an earlier try has stored the key under another secret; repeat the call with that secret",
};

export type AccountProblem = keyof typeof PROBLEMS;

/**
 * The account refuses a call, and `problem` says why. A failure of the nodes or the vault is a `CustodyError` or a `VaultError` instead.
 */
export class AccountError extends Error {
  override readonly name = "AccountError";

  /**
   * Creates the error with the fixed message for this problem.
   * @internal
   */
  constructor(
    readonly problem: AccountProblem,
    cause?: Error,
  ) {
    super(PROBLEMS[problem], cause && { cause });
  }
}

/**
 * Rethrows a failure of the service's nodes as `serviceFails`. Otherwise the app would tell the user about custodians or a secret, and a
 * user of the service has neither.
 * @internal
 */
export function rethrowForService(thrown: unknown): never {
  throw thrown instanceof CustodyError && !(thrown instanceof TokenRejectedError) ? new AccountError("serviceFails", thrown) : thrown;
}
