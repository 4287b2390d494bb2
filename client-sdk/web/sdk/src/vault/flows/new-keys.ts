/** Changes a vault's root, and replaces all keys in the vault after a theft (vault.md, section 8). */
import { mapInBatches } from "../../base/batches.js";
import { zero } from "../../base/bytes.js";
import { Vault } from "../../generated/custodian/vault/v1/vault_pb.js";
import { type ChangeDraft, drawOwn } from "../account/change-draft.js";
import { inForce, NO_ACCOUNT } from "../account/device-state.js";
import type { OpenAnswer } from "../account/open-answer.js";
import { askForChanges } from "../account/open-call.js";
import { factsOf, type RootFacts, rootIsChanging, type Session } from "../account/session.js";
import { openKey, synchronise } from "../account/synchronisation.js";
import { isFailure, VaultError } from "../errors.js";
import { carriedKeys, withCarriedKeys } from "../formats/carried-keys.js";
import { changes } from "../formats/change.js";
import { hashOf } from "../formats/forms.js";
import { checkKeys, MOST_KEYS, withOwn } from "../formats/keyring.js";
import { drawPoint, thumbprintOf } from "../formats/keys.js";
import { withReplacementTag } from "../formats/root.js";
import { HybridKey } from "../slots/hybrid-key.js";

/** A copy of a new root with a replacement tag: a last line that names the account's signing key, which must still be replaced. */
export async function markRoot(session: Session, root: Uint8Array): Promise<Uint8Array> {
  // `withRoot` checks the root's length first, because with the tag appended, a root that is too short would pass.
  await withRoot(session, root, () => session.refresh());
  return withReplacementTag(root, thumbprintOf((await session.openKeyring()).signing));
}

/**
 * Returns a copy of a new root with former keys embedded, so that it opens old backups of the vault. They are the replaced root's keyring
 * key, and the keys embedded in the replaced root.
 * @param isTagged Whether the copy also gets a replacement tag, as from {@link markRoot}.
 */
export async function extendRoot(session: Session, root: Uint8Array, replaced: Uint8Array, isTagged: boolean): Promise<Uint8Array> {
  // `withRoot` checks the root's length first, because with the former keys appended, a root that is too short would pass.
  await withRoot(session, root, () => (isTagged ? session.refresh() : Promise.resolve()));
  const signing = isTagged ? thumbprintOf((await session.openKeyring()).signing) : undefined;
  const earlier = carriedKeys(replaced);
  return session.inTurn(({ key }) => Promise.resolve(withCarriedKeys(root, [key, ...earlier], signing))).finally(() => zero(...earlier));
}

/**
 * Adds a new root to the account. Both roots open it until {@link settleRoot}, because only a recovery shows which root the custodians
 * keep.
 * @param keptRoot A root that its holder has just returned. If the account already has two roots, this one stays, and the other is dropped.
 */
export async function changeRoot(session: Session, root: Uint8Array, keptRoot?: Uint8Array, { endsSharing = false } = {}): Promise<void> {
  return withRoot(session, root, (next) =>
    session.inTurn(async (turn) => {
      await turn.refresh();
      if (keptRoot) {
        await withRoot(session, keptRoot, (facts) => turn.switchTo(facts));
      }
      const seen = keptRoot && session.state.lastChange;
      if (keptRoot || !session.state.isRootChanging) {
        await turn.change((draft) => {
          const { state, signing } = draft;
          const hasUnexpectedRoot = state.isRootChanging && state.lastChange !== seen;
          if (session.hasFormerKeys || hasUnexpectedRoot) {
            throw rootIsChanging();
          }
          if (next.replaces && next.replaces !== thumbprintOf(signing)) {
            throw new VaultError("outdated", "the account has got other keys since the root was marked; mark a new one");
          }
          if (endsSharing) {
            draft.withdraw(inForce(state));
          }
        }, next.key);
      }
      await turn.switchTo(next).catch((thrown: unknown) => {
        // The account already has two other roots. A third is refused, because it might displace the root that the custodians keep.
        throw isFailure(thrown, "wrongRoot") ? rootIsChanging() : thrown;
      });
    }),
  );
}

/** Makes a root that its holder has just returned the only root that opens the account. */
export async function settleRoot(session: Session, recovered: Uint8Array): Promise<void> {
  return withRoot(session, recovered, (root) =>
    session.inTurn(async (turn) => {
      await turn.refresh();
      await turn.switchTo(root);
      const seen = session.state.lastChange;
      await turn.change((draft) => {
        // Another device has added a root since the refresh above. Do not drop that root: the custodians may keep it by now.
        if (draft.state.isRootChanging && draft.state.lastChange !== seen) {
          throw rootIsChanging();
        }
        draft.forgetsKeyrings = true;
      });
    }),
  );
}

/**
 * Withdraws all grants, unless two roots open the account: a Change by this device would drop the other root.
 * @returns Whether nobody can read a grant now.
 */
export async function endSharing(session: Session): Promise<boolean> {
  try {
    await session.inTurn((turn) =>
      turn.change((draft) => {
        if (draft.state.isRootChanging) {
          throw rootIsChanging();
        }
        draft.withdraw(inForce(draft.state));
      }),
    );
    return true;
  } catch (thrown) {
    if (isFailure(thrown, "rootIsChanging")) {
      return session.told.state.paused || inForce(session.state).length === 0;
    }
    throw thrown;
  }
}

/**
 * Whether two roots open the account, and this root is the former one. It verifies the whole account, so the vault cannot lie about that.
 */
export async function isFormerRoot(session: Session, root: Uint8Array): Promise<boolean> {
  return withRoot(session, root, async ({ key }) => {
    if (session.isFromBeforeNewKey && session.isKeyOfRoot(key)) {
      return false;
    }
    const answer = await askForChanges(session.calls, 0);
    const { isRootChanging, keyring } = await synchronise(NO_ACCOUNT, answer, session.account, key);
    return isRootChanging && changes.readUnverified(answer.changes.at(-1) ?? "").former_keyring === hashOf(keyring);
  });
}

/** One Change replaces every key of the account, wraps the items' keys again, and ends all grants. */
export async function replaceKeys(session: Session): Promise<void> {
  await session.refresh();
  // Replacing the keys invalidates the published post-quantum (hybrid) key. A crash before a new one is published leaves none.
  const hybridKey = new HybridKey(session);
  const isWanted = session.calls.options.publishHybridKey === true || (await hybridKey.findSlot()) !== undefined;
  await changeAllKeys(session);
  if (isWanted) {
    await hybridKey.publishIfMissing();
  }
}

async function changeAllKeys(session: Session): Promise<void> {
  return session.withNewest(() =>
    session.inTurn((turn) =>
      turn.change(async (draft) => {
        if (draft.state.isRootChanging) {
          throw rootIsChanging();
        }
        const former = draft.keyring;
        draft.publishKeys((await keysCounter(session, draft)) + 1);
        draft.keyring = {
          ...former,
          own: drawOwn(),
          former: [{ own: former.own }, ...(former.former ?? [])].slice(0, MOST_KEYS),
          signing: drawPoint(),
          reading: [drawPoint(), ...former.reading].slice(0, MOST_KEYS),
        };
        draft.forgetsKeyrings = true;
        draft.withdraw(inForce(draft.state));
        // The device does not keep the wrapped keys, so it reads the whole account.
        const all = await askForChanges(session.calls, 0);
        await withOwn(former, (formerOwn) => withOwn(draft.keyring, (own) => rewrapKeys(draft, all, formerOwn, own)));
      }),
    ),
  );
}

async function rewrapKeys(draft: ChangeDraft, all: OpenAnswer, formerOwn: Uint8Array, own: Uint8Array): Promise<void> {
  await mapInBatches(draft.state.versions, async (held) => {
    const { attribute, version, manifest, card, content } = held;
    const key = await openKey(held, all.find(manifest), all.find(held.key), formerOwn);
    const wrapped = await key.wrap(own).finally(() => key.dispose());
    draft.puts.push({ attribute, version, manifest, card, content, key: draft.add(wrapped) });
  });
}

async function keysCounter({ calls, account }: Session, draft: ChangeDraft): Promise<number> {
  const { keys } = await calls.unary(Vault.method.getKeys, { iss: account.iss, sub: account.sub });
  return (await checkKeys(keys, { ...account, signing: thumbprintOf(draft.signing), counter: 0 })).counter;
}

async function withRoot<T>(session: Session, root: Uint8Array, work: (facts: RootFacts) => Promise<T>): Promise<T> {
  const facts = factsOf(root, session.account.vault);
  return work(facts).finally(() => zero(facts.key));
}
