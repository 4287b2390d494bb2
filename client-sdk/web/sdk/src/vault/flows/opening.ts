import { toBase64Url } from "../../base/base64.js";
import { zero } from "../../base/bytes.js";
import { type AccountState, Vault } from "../../generated/custodian/vault/v1/vault_pb.js";
import { Calls } from "../account/calls.js";
import { send } from "../account/delivery.js";
import { broughtBack, discard, NO_ACCOUNT, openState } from "../account/device-state.js";
import { changeAfter, findOlder } from "../account/older-account.js";
import { OpenAnswer } from "../account/open-answer.js";
import { factsOf, rootIsChanging, Session } from "../account/session.js";
import { contradiction, fromVault, isFailure, VaultError } from "../errors.js";
import { keyOfRoot, keyrings } from "../formats/keyring.js";
import { SHORTEST_ROOT } from "../formats/root.js";
import type { VaultOptions } from "../options.js";
import type { VaultDescription } from "../results.js";
import { dateOf } from "./listing.js";
import { findLoss } from "./loss.js";

/** How a key stands to accounts that the vault shows. */
type Fit = "none" | "closed" | "opened";

export async function describe(options: VaultOptions): Promise<VaultDescription> {
  const { keyrings, resetMs } = await askState(new Calls(options));
  return { hasAccount: keyrings.length > 0, isRootChanging: keyrings.length > 1, resetTime: dateOf(resetMs) };
}

/**
 * Tries a key at the keyrings that the vault shows, and reads no item.
 * @returns `older` is about the accounts that a reset has set aside. The newest account counts as `present` for as long as this key opens it.
 */
export async function accountsOpenedBy(root: Uint8Array, options: VaultOptions): Promise<{ present: Fit; older: Fit }> {
  const calls = new Calls(options);
  const answer = await OpenAnswer.ask(calls, Math.max(0, Number((await askState(calls)).counter) - 1));
  const present = await fromVault(() => Promise.resolve(answer.state.keyrings.map((hash) => answer.find(toBase64Url(hash)))));
  const older = answer.older.flatMap((account) => account.keyrings.map((bytes) => new TextDecoder().decode(bytes)));
  const key = root.length >= SHORTEST_ROOT ? keyOfRoot(root, options.vault.id) : undefined;
  const fitOf = async (sealed: string[]): Promise<Fit> => {
    const isOpened = key && (await Promise.all(sealed.map((keyring) => keyrings.isUnder(keyring, key)))).includes(true);
    return isOpened ? "opened" : sealed.length > 0 ? "closed" : "none";
  };
  try {
    const fits = { present: await fitOf(present), older: await fitOf(older) };
    const isSetAside = answer.state.resetMs > 0n && Number(answer.state.resetMs) <= calls.now;
    return fits.present === "closed" && isSetAside ? { present: "none", older: fits.older === "opened" ? "opened" : "closed" } : fits;
  } finally {
    zero(key);
  }
}

/** Undefined if this key opens no account. It begins none. */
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

export async function open(root: Uint8Array, options: VaultOptions, calls = new Calls(options)): Promise<Session> {
  return begin(root, calls, async (session) => {
    await session.refresh();
    if (session.state.keyring) {
      await endBroughtBack(session);
    } else if (options.createAccount ?? true) {
      await session.change(() => undefined);
    } else {
      throw noAccount();
    }
  });
}

/** @param isRecovered Whether custody has just returned the root. If two roots open the account, only this one does afterwards. */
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
      return endBroughtBack(session);
    }
    // Any Change ends a reset.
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

async function askState(calls: Calls): Promise<AccountState> {
  return calls.stream(
    Vault.method.open,
    () => ({ withoutGrants: true }),
    async (messages) => {
      for await (const { part } of messages) {
        if (part.case === "state") {
          return part.value;
        }
      }
      throw contradiction("its answer has no state");
    },
    { limit: Infinity },
  );
}

async function begin(root: Uint8Array, calls: Calls, work: (session: Session) => Promise<void>): Promise<Session> {
  const { options } = calls;
  const facts = factsOf(root, options.vault.id);
  const { key } = facts;
  try {
    const text = await options.store?.load();
    const saved = (await openState(text ?? "", key)) ?? NO_ACCOUNT;
    const session = new Session(calls, await calls.account(), options.discardStore ? discard(saved) : saved, facts);
    session.saved = text;
    await work(session);
    session.lost = options.discardStore ? await findLoss(saved, session.state, key) : undefined;
    return session;
  } catch (thrown) {
    zero(key);
    throw thrown;
  }
}

/**
 * Withdraws the grants that a backup brought back. If this device knows none, it makes no Change: after a restore the vault lets nobody
 * read until the next Change, and another device may know a withdrawal that this one never saw.
 */
async function endBroughtBack(session: Session): Promise<void> {
  if (!session.isReadOnly && broughtBack(session.state).length > 0) {
    await session.change(() => undefined);
  }
}

async function bringBack(session: Session, isRecovered: boolean): Promise<void> {
  return session.inTurn(async ({ key }) => {
    const older = await findOlder(await OpenAnswer.ask(session.calls, session.state.counter), key);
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
