/** Where a user stands before unlocking (keys.md, section 4). Pure. */
import type { AccountDescription } from "../custody/results.js";
import type { CustodianSet } from "../custody/set.js";
import type { RootHolder } from "../keys/roots.js";
import type { VaultDescription } from "../vault/results.js";

export interface AccountState {
  /** `new`: the user has neither a key nor a vault. `unknown`: a server did not say what it holds, so never treat the user as new. */
  readonly status: "new" | "locked" | "unknown";
  /** With `locked`: who keeps the key. So the user needs their secret, only their login, or their key file. */
  readonly level?: RootHolder;
  /** At the level `custodians`: the attempts that are left, the delay, and attempts from elsewhere. */
  readonly description?: AccountDescription;
  /** With `new`: false after a fresh start, because the custodians keep an earlier key, and if the service keeps a locked one. */
  readonly mayUseService?: boolean;
  /**
   * With the level `own`: so many custodians have closed that no secret gives the key back. Offer a passkey, a key file and a sheet.
   * `possible`: no custodian shows a key, and all of the user's may have closed.
   */
  readonly loss?: "certain" | "possible";
  /** With `unknown`: the failure. */
  readonly error?: Error;
  /** The number of the fresh start that this state is about, or 0. */
  readonly start: number;
  /** The fresh starts, if this device does not know which key the user uses. Ask the user, call `chooseStart`, and look again. */
  readonly startsToChoose: readonly KeptStart[];
}

export interface KeptStart {
  /** The first key has the number 0, and each fresh start another. */
  readonly number: number;
  /** As the device that stored it has claimed. */
  readonly created: Date | undefined;
}

/** The keys that the custodians keep for a user. */
export interface Starts {
  /** The number that this device uses now. */
  readonly present: number;
  readonly kept: readonly KeptStart[];
  /** The numbers under which the custodians certainly keep nothing. */
  readonly free: readonly number[];
}

/**
 * For a user whose custodians keep no key under this number.
 * @param service Undefined if it was not asked.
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
 * Corrects that state for a user whose custodians may have closed. Nobody whose key is lost is new.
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
 * The failure of a description that does not say whether the nodes keep a key.
 * @internal
 */
export function doubtIn({ absence }: AccountDescription): Error | undefined {
  return absence?.name === "RecordNotFoundError" || absence?.name === "RecordLostError" ? undefined : absence;
}

/**
 * Throws unless the nodes have said what they keep.
 * @internal
 */
export function requireKnownState(found: AccountDescription): AccountDescription {
  const doubt = doubtIn(found);
  if (doubt) {
    throw doubt;
  }
  return found;
}
