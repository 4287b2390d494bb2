/** Turns whatever was thrown into a few plain facts. Only these cross from the worker to the page. */
import type { AccountProblem } from "@custodian/client/account";
import type { LookAlike, NodeOutcome, SecretHint, SecretProblem, WrongSecretError } from "@custodian/client/custody";
import type { LoginFailure } from "@custodian/client/login";
import type { NewKeyObstacle } from "@custodian/client/new-key";
import type { PasskeyFailure } from "@custodian/client/passkey";
import type { VaultCause, VaultError, VaultFailure } from "@custodian/client/vault";

export type ProblemKind =
  | "cancelled"
  | "unexpected"
  | "offline"
  | "clockWrong"
  | "custody.tooFewForChange"
  | "custody.costAttempt"
  | "custody.earlierSecret"
  | "serviceFails"
  | "serviceLocked"
  | "cannotUndo"
  | "abandonedKeyFile"
  | "fileUnreadable"
  | "folderGone"
  | "newVersion"
  | "notLoaded"
  | "portal"
  | "vault.lacksChanges"
  | "vault.missing"
  | `login.${LoginFailure}`
  | `passkey.${PasskeyFailure | "otherOutput" | "removed" | "tooMany"}`
  | `secret.${SecretProblem}`
  | `custody.${(typeof CUSTODY)[keyof typeof CUSTODY]}`
  | `vault.${VaultFailure | Exclude<VaultCause, "other" | "tokenRejected" | "openedWithSheet">}`
  | `key.${"tooShort" | "empty" | "other" | "notNew" | "noSpare" | "stillNeeded"}`;

export interface Problem {
  readonly kind: ProblemKind;
  /** For the operator's support, in English. It has no secret. */
  readonly detail: string;
  readonly attemptsLeft?: number;
  readonly waitMs?: number;
  /** With `clockWrong`: how far the device's clock is ahead of the servers'. It is negative if the clock is behind. */
  readonly clockAheadMs?: number;
  /** With `vault.contentTooLarge`: the limit of a file's size, if it is known. */
  readonly maxBytes?: number;
  readonly hints?: readonly (SecretHint | LookAlike)[];
  /** The vault's answer was lost, and it may have made the change. */
  readonly mayHaveChanged?: boolean;
  /** The custodians' answers were lost, and they may have counted the attempt. */
  readonly isCostUnknown?: boolean;
  /** The vault has refused the login: it is too old, or another device has ended it. */
  readonly isLoginRefused?: boolean;
  /** The person's connection works, so only the operator can help. */
  readonly isServersFault?: boolean;
}

/** A problem that the app has found itself, or that came from the worker. */
export class ProblemError extends Error {
  override readonly name = "ProblemError";

  constructor(readonly problem: Problem) {
    super(problem.detail);
  }

  static of(kind: ProblemKind): ProblemError {
    return new ProblemError({ kind, detail: kind });
  }
}

const CUSTODY = {
  WrongSecretError: "wrongSecret",
  LockedError: "locked",
  TooFewNodesError: "tooFew",
  RecordNotFoundError: "noKey",
  RecordLostError: "lost",
  OutdatedSetError: "outdatedSet",
  AlreadyEnrolledError: "hasKey",
  EnrollmentRefusedError: "notStored",
  SeveralKeysError: "severalKeys",
  RecordChangedError: "changed",
  DamagedRecordError: "unreadable",
  KeyTooLargeError: "tooLarge",
  TooLittleMemoryError: "memory",
} as const;

const OBSTACLES: Record<NewKeyObstacle, ProblemKind> = {
  nodesMissing: "custody.tooFewForChange",
  custodiansKeepKey: "custody.hasKey",
  serviceLocked: "serviceLocked",
  wrongKey: "vault.wrongRoot",
  vaultMissing: "vault.accountGone",
  cannotUndo: "cannotUndo",
  abandonedKeyFile: "abandonedKeyFile",
  declined: "key.stillNeeded",
};

const REFUSALS: Record<AccountProblem, ProblemKind> = {
  notNew: "custody.hasKey",
  otherKey: "key.other",
  shortKey: "key.tooShort",
  otherSheet: "vault.wrongRoot",
  passkeyRemoved: "passkey.removed",
  otherPasskey: "passkey.otherOutput",
  notAtService: "serviceFails",
  serviceFails: "serviceFails",
  noSecret: "custody.changed",
  needsSecret: "custody.changed",
  needsFreshStart: "custody.changed",
  noFreeStart: "custody.hasKey",
  nodesMissing: "custody.tooFewForChange",
  keyStillNeeded: "key.stillNeeded",
  earlierSecret: "custody.earlierSecret",
};

/** It goes by the errors' names, so that the page need not load the SDK for their classes. */
export function problemOf(thrown: unknown): Problem {
  if (thrown instanceof ProblemError) {
    return thrown.problem;
  }
  if (!(thrown instanceof Error)) {
    return { kind: "unexpected", detail: String(thrown) };
  }
  if (thrown.name === "AccountError" && thrown.cause instanceof Error) {
    const cause = problemOf(thrown.cause);
    return cause.kind === "offline" ? cause : { ...cause, kind: kindOf(thrown) };
  }
  const { attemptsLeft, delayMs, mayHaveChanged, maxBytes, outcome, nodes } = thrown as Error &
    Partial<Pick<WrongSecretError, "attemptsLeft" | "delayMs" | "nodes"> & Pick<VaultError, "mayHaveChanged" | "maxBytes" | "outcome">>;
  const [kind, isLoginRefused] = [kindOf(thrown), outcome?.refusal?.isLoginEnded];
  const isCostUnknown = kind !== "custody.costAttempt" && (thrown as { mayHaveCostAttempt?: boolean }).mayHaveCostAttempt;
  return {
    kind,
    detail: `${thrown.name}: ${thrown.message}`,
    attemptsLeft,
    waitMs: delayMs,
    clockAheadMs: kind === "clockWrong" ? clockAheadOf([outcome, ...(nodes?.values() ?? [])]) : undefined,
    maxBytes,
    mayHaveChanged,
    isCostUnknown,
    isLoginRefused,
  };
}

/** For a result that lists silent servers instead of failing. If none has answered and the device is offline, they are not to blame. */
export function throwIfOffline(outcomes: Iterable<NodeOutcome>): void {
  if (!navigator.onLine && [...outcomes].every(({ condition }) => condition === "unreachable" || condition === "timedOut")) {
    throw ProblemError.of("offline");
  }
}

function kindOf(error: Error): ProblemKind {
  const kind = kindByName(error);
  const isUnreached = kind === "custody.tooFew" || kind === "vault.unavailable" || kind === "login.unavailable" || kind === "notLoaded";
  return isUnreached && !navigator.onLine ? "offline" : kind;
}

function kindByName(error: Error): ProblemKind {
  switch (error.name) {
    case "AbortError":
      return "cancelled";
    case "AccountError":
      return REFUSALS[(error as Error & { problem: AccountProblem }).problem];
    case "LoginError":
      return `login.${(error as Error & { failure: LoginFailure }).failure}`;
    case "NewKeyError":
      return OBSTACLES[(error as Error & { obstacle: NewKeyObstacle }).obstacle];
    case "NotLoadedError":
      return "notLoaded";
    case "PasskeyError":
      return `passkey.${(error as Error & { failure: PasskeyFailure }).failure}`;
    case "TooFewNodesError":
      return (error as Error & { costAttempt: boolean }).costAttempt ? "custody.costAttempt" : "custody.tooFew";
    case "UnsupportedSecretError":
      return `secret.${(error as Error & { problem: SecretProblem }).problem}`;
    case "TokenRejectedError":
      return ofRejectedTokens([...(error as Error & Pick<WrongSecretError, "nodes">).nodes.values()]);
    case "VaultError": {
      const { failure, cause, outcome, lacksChanges } = error as Error & Pick<VaultError, "failure" | "cause" | "outcome" | "lacksChanges">;
      if (lacksChanges) {
        return "vault.lacksChanges";
      }
      return cause === "tokenRejected"
        ? ofRejectedTokens([outcome])
        : `vault.${cause === "other" || cause === "openedWithSheet" ? failure : cause}`;
    }
    default:
      return error.name in CUSTODY ? `custody.${CUSTODY[error.name as keyof typeof CUSTODY]}` : "unexpected";
  }
}

function ofRejectedTokens(outcomes: readonly (NodeOutcome | undefined)[]): ProblemKind {
  if (outcomes.some((outcome) => outcome?.condition === "noToken" || outcome?.refusal?.isLoginEnded)) {
    return "login.ended";
  }
  return clockAheadOf(outcomes) === undefined ? "login.misconfigured" : "clockWrong";
}

/** The median, because one server may tell a false time. */
function clockAheadOf(outcomes: readonly (NodeOutcome | undefined)[]): number | undefined {
  const differences = outcomes.flatMap((outcome) => outcome?.refusal?.clockAheadMs ?? []).sort((one, other) => one - other);
  return differences[Math.floor(differences.length / 2)];
}
