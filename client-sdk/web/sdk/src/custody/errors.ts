import type { NodeOutcome } from "../transport/outcome.js";
import type { LeftoverRecord, NodeOutcomes, RecordAttempts, RecordSummary } from "./results.js";

/** An operation failed. Its class and fields say why; its message is for developers. */
export abstract class CustodyError extends Error {
  constructor(
    message: string,
    /** How each node fared. */
    readonly nodes: NodeOutcomes = new Map<string, NodeOutcome>(),
  ) {
    const troubles = [...nodes].filter(([, { condition }]) => condition !== "answered" && condition !== "unanswered");
    super([message, ...troubles.map(([node, { explanation }]) => `${node}: ${explanation}`)].join("; "));
  }

  /** Whether the same operation may succeed later. */
  readonly isTransient: boolean = false;
}

/** The secret opens no record. This cost an attempt. */
export class WrongSecretError extends CustodyError {
  override readonly name = "WrongSecretError";
  /**
   * Set by a `CustodianAccount`: the numbers of the user's other fresh starts, to which the secret may belong. Call `chooseStart` only
   * after the user confirms that they made that fresh start.
   */
  freshStarts: readonly number[] = [];
  readonly attemptsLeft: number;
  /** See {@link RecordAttempts.attemptsLater}. */
  readonly attemptsLater: number;
  /** The wait before the next attempt. */
  readonly delayMs: number;

  constructor(
    attempts: RecordAttempts,
    /** Whether the secret is certainly wrong. False if a node that lied or did not answer could have caused the failure. */
    readonly isCertain: boolean,
    /** Whether the secret may belong to another record that could not be tried, for example because it has no attempts left. */
    readonly mayBeLocked: boolean,
    nodes: NodeOutcomes,
  ) {
    super(
      `${isCertain ? "the secret is wrong" : "the secret is wrong, or a node is faulty"}; attempts left: ${attempts.attemptsLeft}`,
      nodes,
    );
    this.attemptsLeft = attempts.attemptsLeft;
    this.attemptsLater = attempts.attemptsLater ?? 0;
    this.delayMs = attempts.delayMs;
  }
}

/** The secret was not tried, because the record has no attempts left or a delay is running. */
export class LockedError extends CustodyError {
  override readonly name = "LockedError";
  /** The numbers of the user's other fresh starts, as in {@link WrongSecretError}. */
  freshStarts: readonly number[] = [];
  override readonly isTransient: boolean;
  readonly attemptsLeft: number;
  readonly delayMs: number;
  /** Whether all attempts are used up, so that waiting does not help. A user who still has the key can make a fresh start. */
  readonly isExhausted: boolean;

  constructor({ attemptsLeft, delayMs, isExhausted }: RecordAttempts, nodes: NodeOutcomes) {
    super(isExhausted ? "all attempts are used up" : `the next attempt is possible in ${Math.ceil(delayMs / 1000)} s`, nodes);
    this.attemptsLeft = attemptsLeft;
    this.delayMs = delayMs;
    this.isExhausted = isExhausted;
    this.isTransient = !isExhausted;
  }
}

export class TooFewNodesError extends CustodyError {
  override readonly name = "TooFewNodesError";
  override readonly isTransient: boolean;

  constructor(
    readonly needed: number,
    readonly answered: number,
    nodes: NodeOutcomes,
    /**
     * Whether some nodes have counted the attempt. Only a successful recovery resets their counters, so further tries can lock the key,
     * even with the right secret.
     */
    readonly costAttempt = false,
    /** Whether some nodes have counted the attempt, or may have counted it while their answers were lost. */
    readonly mayHaveCostAttempt = costAttempt,
  ) {
    const doubt = mayHaveCostAttempt ? "; this may have cost an attempt" : "";
    const cost = costAttempt ? "; this cost an attempt, so do not try again before the nodes are back" : doubt;
    super(`${needed} nodes must answer, and ${answered} did${cost}`, nodes);
    this.isTransient = !costAttempt;
  }
}

/** Too few nodes accepted the user's tokens. Usually the user must log in again. */
export class TokenRejectedError extends CustodyError {
  override readonly name = "TokenRejectedError";

  constructor(nodes: NodeOutcomes) {
    super("too few nodes take the user's tokens", nodes);
  }
}

/** The nodes keep no key for this user. */
export class RecordNotFoundError extends CustodyError {
  override readonly name = "RecordNotFoundError";

  constructor(nodes: NodeOutcomes) {
    super("the nodes keep no key for this user", nodes);
  }
}

/** So many custodians of the user's record have closed that the secret cannot open it. A passkey, a key file or a sheet may still work. */
export class RecordLostError extends CustodyError {
  override readonly name = "RecordLostError";

  constructor(
    readonly gone: readonly string[],
    nodes: NodeOutcomes,
  ) {
    super(`too few nodes still have the key, because these are gone: ${gone.join(", ")}`, nodes);
  }
}

/** A record names nodes that the app's set lacks. The secret recovers it, but a change needs the present set file. Nothing was changed. */
export class OutdatedSetError extends CustodyError {
  override readonly name = "OutdatedSetError";

  constructor(readonly unknownNodes: readonly string[]) {
    super(`the set lacks ${unknownNodes.join(", ")}; update the app, or have its operator list them as gone`);
  }
}

export class AlreadyEnrolledError extends CustodyError {
  override readonly name = "AlreadyEnrolledError";

  constructor(
    readonly record: RecordSummary,
    nodes: NodeOutcomes,
  ) {
    super("the nodes keep a key for this user already; recover it with its secret", nodes);
  }
}

/** Too few nodes have stored the new record. The former record, if there is one, is untouched. */
export class EnrollmentRefusedError extends CustodyError {
  override readonly name = "EnrollmentRefusedError";
  override readonly isTransient = true;

  constructor(
    /** How long a node has asked the client to wait before a retry, for example after another enrolment was interrupted. */
    readonly retryAfterMs: number | undefined,
    nodes: NodeOutcomes,
  ) {
    super("too few nodes stored the new record; try again", nodes);
  }
}

/** Another record is in the way, and may hold the only copy of a key. Nothing was changed. */
export class SeveralKeysError extends CustodyError {
  override readonly name = "SeveralKeysError";

  constructor(
    readonly leftovers: readonly LeftoverRecord[],
    nodes: NodeOutcomes,
  ) {
    super(
      "another record may hold another key. If a change was broken off, recover with its new secret; else name the record in giveUp " +
        "of a change, or use the command custody",
      nodes,
    );
  }
}

/** The record that was recovered is no longer the user's record, for example because another device changed it. Recover again. */
export class RecordChangedError extends CustodyError {
  override readonly name = "RecordChangedError";

  constructor(nodes: NodeOutcomes) {
    super("the nodes no longer hold the record that was recovered; recover again", nodes);
  }
}

/** The secret is right, and this version cannot read the record. A later version may have made it. */
export class DamagedRecordError extends CustodyError {
  override readonly name = "DamagedRecordError";

  constructor(nodes: NodeOutcomes) {
    super("the secret is right, but this version cannot read the record; update the app", nodes);
  }
}

export class KeyTooLargeError extends CustodyError {
  override readonly name = "KeyTooLargeError";

  /** @param excess In bytes. */
  constructor(readonly excess: number) {
    super(`the key with its label is ${excess} bytes too large`);
  }
}

/** The device has too little memory to stretch the secret for a record. This cost that record no attempt. */
export class TooLittleMemoryError extends CustodyError {
  override readonly name = "TooLittleMemoryError";

  constructor(readonly memoryKib: number) {
    super(`the secret needs ${Math.ceil(memoryKib / 1024)} MiB of memory; close other tabs, or use another device`);
  }
}

const SECRET_PROBLEMS = {
  empty: "is empty",
  unpairedSurrogate: "has half of a character",
  unassignedCodePoint: "has a character that this device does not know",
  hiddenCharacter: "has a character that cannot be seen or typed",
  blankAtEnd: "has a blank at its start or end, which is easily forgotten",
  tooShort: "has fewer than 6 characters",
  sequence: "is a sequence, which a guesser tries first",
  common: "is one of the commonest passwords",
};

export type SecretProblem = keyof typeof SECRET_PROBLEMS;

/** The secret was refused on the device. This cost no attempt. */
export class UnsupportedSecretError extends CustodyError {
  override readonly name = "UnsupportedSecretError";

  constructor(readonly problem: SecretProblem) {
    super(`the secret ${SECRET_PROBLEMS[problem]}`);
  }
}
