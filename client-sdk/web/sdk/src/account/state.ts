/** Decides from the servers' answers whether a user is new, and who keeps their key (keys.md, section 4). It does no I/O. */
import type { AccountDescription } from "../custody/results.js";
import type { CustodianSet } from "../custody/set.js";
import type { RootHolder } from "../keys/roots.js";
import type { VaultDescription } from "../vault/results.js";

export interface AccountState {
  /** `new`: the user has neither a key nor a vault. `unknown`: a server did not say what it holds, so never treat the user as new. */
  readonly status: "new" | "locked" | "unknown";
  /**
   * For the status `locked`: who keeps the key. The user needs the secret for `custodians`, the login for `service`, or the key file for
   * `own`.
   */
  readonly level?: RootHolder;
  /** If custodians keep the key: the attempts that are left, the wait before the next attempt, and attempts from other devices. */
  readonly description?: AccountDescription;
  /**
   * For the status `new`: whether the service may keep the new key. False for any enrolment after the user's first, because the custodians
   * keep an earlier key. Also false if the service has a record with no attempts left.
   */
  readonly mayUseService?: boolean;
  /**
   * Set if too few of the user's custodians are left for the secret to work. `level` is then `own`. Offer to unlock with a passkey, a key
   * file or a recovery sheet. `possible`: no custodian shows a record, but all custodians that had it may have closed.
   */
  readonly loss?: "certain" | "possible";
  /** For the status `unknown`: the error that kept the account from finding the status. */
  readonly error?: Error;
  /** Which of the user's enrolments this state is about: 0 for the first, and 1 to 9 for a later one (a fresh start). */
  readonly start: number;
  /**
   * The user's enrolments after the first (fresh starts), if this device does not know which key the user uses. Ask the user, call
   * `chooseStart`, and look again.
   */
  readonly startsToChoose: readonly KeptStart[];
}

export interface KeptStart {
  /** 0 for the user's first key, and 1 to 9 for a fresh start: a later enrolment under a new secret. */
  readonly number: number;
  /** When the key was stored, according to the device that stored it. */
  readonly created: Date | undefined;
}

/** The keys that the custodians keep for a user. */
export interface Starts {
  /** Which of the user's enrolments this device uses now: 0 for the first, and 1 to 9 for a later one (a fresh start). */
  readonly present: number;
  readonly kept: readonly KeptStart[];
  /** The enrolment numbers, of 0 to 9, under which the custodians certainly keep nothing. */
  readonly free: readonly number[];
}

/**
 * Decides whether a user is new, or who keeps their key, if the custodians keep none under the enrolment number `start`.
 * @param service Undefined if the service was not asked.
 * @param vault Undefined if the app has no vault.
 * @internal
 */
export function stateWithoutCustodians(
  service: AccountDescription | undefined,
  vault: VaultDescription | undefined,
  now: number,
  start = 0,
): Pick<AccountState, "status" | "level" | "mayUseService"> {
  if (service?.record && !service.isExhausted) {
    return { status: "locked", level: "service" };
  }
  if (vault && isVaultInUse(vault, now)) {
    return { status: "locked", level: "own" };
  }
  return { status: "new", mayUseService: start === 0 && !service?.record };
}

/**
 * Adds `loss` to a user's state if their custodians have closed, or may have. A user whose record is lost is never reported as new.
 * @internal
 */
export function withLoss<State extends Pick<AccountState, "status" | "level">>(
  state: State,
  set: Pick<CustodianSet, "gone" | "minThreshold">,
  { absence }: AccountDescription,
): State | Pick<AccountState, "status" | "level" | "loss"> {
  if (state.level !== "service" && absence?.name === "RecordLostError") {
    return { status: "locked", level: "own", loss: "certain" };
  }
  return state.level === "own" && set.gone.length >= set.minThreshold ? { ...state, loss: "possible" } : state;
}

/**
 * False if there is no vault, or if a reset has set it aside.
 * @param now In Unix ms.
 */
export function isVaultInUse({ hasAccount, resetTime }: VaultDescription, now: number): boolean {
  return hasAccount && (!resetTime || resetTime.getTime() > now);
}

/**
 * Returns the description's error if too few nodes answered to tell whether they keep a key. Otherwise it returns undefined.
 * @internal
 */
export function doubtIn({ absence }: AccountDescription): Error | undefined {
  return absence?.name === "RecordNotFoundError" || absence?.name === "RecordLostError" ? undefined : absence;
}

/**
 * Returns the description, or throws if too few nodes answered to tell whether they keep a key.
 * @internal
 */
export function requireKnownState(found: AccountDescription): AccountDescription {
  const doubt = doubtIn(found);
  if (doubt) {
    throw doubt;
  }
  return found;
}
