import { zero } from "../../base/bytes.js";
import { Calls } from "../account/calls.js";
import { send } from "../account/change-delivery.js";
import { broughtBack, discard, NO_ACCOUNT, openState } from "../account/device-state.js";
import { changeAfter, findOlder } from "../account/older-account.js";
import { askForChanges } from "../account/open-call.js";
import { factsOf, type RootFacts, rootIsChanging, Session } from "../account/session.js";
import { olderData } from "../account/synchronisation.js";
import { fromVault, isFailure, VaultError } from "../errors.js";
import { SHORTEST_ROOT } from "../formats/root.js";
import type { VaultOptions } from "../options.js";
import type { VaultDescription } from "../results.js";
import { dateOf } from "./listing.js";
import { findLoss } from "./loss.js";
import { askState, findCarriedKey } from "./shown-keyrings.js";

export async function describe(options: VaultOptions): Promise<VaultDescription> {
  const { keyrings, resetMs } = await askState(new Calls(options));
  return { hasAccount: keyrings.length > 0, isRootChanging: keyrings.length > 1, resetTime: dateOf(resetMs) };
}

/** Opens the account, or returns undefined if there is none that this root opens. It never creates an account. */
export async function openIfFitting(root: Uint8Array, options: VaultOptions): Promise<Session | undefined> {
  try {
    return root.length < SHORTEST_ROOT ? undefined : await open(root, { ...options, createAccount: false });
  } catch (thrown) {
    if (isFailure(thrown, "wrongRoot") || isFailure(thrown, "notFound")) {
      return undefined;
    }
    throw thrown;
  }
}

/**
 * Opens the account for the holder of a recovery sheet, without trying the former keys embedded in the root. A real backup from before the
 * sheet's key would refuse the sheet's pass, so those keys could open only a forged vault.
 */
export async function openExactly(root: Uint8Array, calls: Calls): Promise<Session> {
  return beginWith(factsOf(root, calls.options.vault.id), calls, async (session) => {
    await session.refresh();
    if (!session.state.keyring) {
      throw noAccount();
    }
  });
}

/**
 * Opens the account. If there is none, it creates one, unless `createAccount` is false.
 * @param onBegun Runs if this call has created the account.
 */
export async function open(root: Uint8Array, options: VaultOptions, onBegun?: () => unknown): Promise<Session> {
  const calls = new Calls(options);
  return begin(root, calls, async (session) => {
    await session.refresh();
    if (session.state.keyring) {
      return withdrawRevivedGrants(session);
    }
    if (!(options.createAccount ?? true) || (await options.mayCreate) === false) {
      throw noAccount();
    }
    // Create no account if a former key in the root opens an account that a reset has set aside. The new account would displace it.
    const carriedKey = await findCarriedKey(root, calls);
    if (carriedKey) {
      zero(carriedKey);
      throw noAccount();
    }
    await session.change(() => undefined);
    onBegun?.();
  });
}

/**
 * Cancels a reset, or brings back the account that a reset has set aside.
 * @param isRecovered Whether the root's holder has just returned it. That is required if two roots open the account, because the other root
 * is dropped.
 */
export async function undoReset(root: Uint8Array, options: VaultOptions, isRecovered: boolean): Promise<Session> {
  return begin(root, new Calls(options), async (session) => {
    await session.refresh().catch(async (thrown: unknown) => {
      if (!isFailure(thrown, "replaced")) {
        throw thrown;
      }
      await bringBack(session, isRecovered);
      await session.refresh();
    });
    if (!session.state.keyring) {
      throw noAccount();
    }
    if (session.told.state.resetMs === 0n) {
      return withdrawRevivedGrants(session);
    }
    // Any Change cancels a pending reset, so an empty Change is enough.
    return session.inTurn((turn) =>
      turn.change((draft) => {
        if (draft.state.isRootChanging && !isRecovered) {
          throw rootIsChanging();
        }
        draft.forgetsKeyrings = draft.state.isRootChanging;
      }),
    );
  });
}

/** Starts a session, and runs `work` on it. If the root opens no account, it tries again with a former key that is embedded in the root. */
async function begin(root: Uint8Array, calls: Calls, work: (session: Session) => Promise<void>): Promise<Session> {
  const { id } = calls.options.vault;
  try {
    return await beginWith(factsOf(root, id), calls, work);
  } catch (thrown) {
    const carriedKey = isFailure(thrown, "wrongRoot") || isFailure(thrown, "notFound") ? await findCarriedKey(root, calls) : undefined;
    if (!carriedKey) {
      throw thrown;
    }
    return beginWith({ ...factsOf(root, id), carriedKey }, calls, work);
  }
}

async function beginWith(root: RootFacts, calls: Calls, work: (session: Session) => Promise<void>): Promise<Session> {
  const { options } = calls;
  const key = root.carriedKey ?? root.key;
  try {
    const text = await options.store?.load();
    const same = await openState(text ?? "", key);
    // Detect a rollback: the device has saved a state under the new root, but now only an embedded former key opens the account.
    const later = root.carriedKey && !same ? await openState(text ?? "", root.key) : undefined;
    if (later && !options.discardStore) {
      throw olderData(true);
    }
    const saved = same ?? later ?? NO_ACCOUNT;
    const session = new Session(calls, await calls.account(), options.discardStore ? discard(saved) : saved, root);
    session.saved = text;
    await work(session);
    session.lost = options.discardStore ? await findLoss(saved, session.state, { before: later ? root.key : key, now: key }) : undefined;
    return session;
  } catch (thrown) {
    zero(root.key, root.carriedKey);
    throw thrown;
  }
}

/**
 * Withdraws again the grants that a restored backup has revived. If the account accepts no Change now, the grants stay paused
 * until the next Change withdraws them.
 */
async function withdrawRevivedGrants(session: Session): Promise<void> {
  const { paused, canKeepPause } = session.told.state;
  if (!session.isReadOnly && (!paused || canKeepPause) && broughtBack(session.state).length > 0) {
    await session.change(() => undefined);
  }
}

async function bringBack(session: Session, isRecovered: boolean): Promise<void> {
  return session.inTurn(async ({ key }) => {
    const older = await findOlder(await askForChanges(session.calls, session.state.counter), key);
    if (older?.isRootChanging && !isRecovered) {
      throw rootIsChanging();
    }
    if (older) {
      await send(session.calls, await fromVault(() => changeAfter(older, session.state, session.account, key)));
    }
  });
}

function noAccount(): VaultError {
  return new VaultError("notFound", "the vault has no account that this root opens");
}
