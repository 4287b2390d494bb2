/**
 * Checks a vault's answer. Only the root opens the keyring, and the keyring has the counter and a hash over all that the account holds.
 * So the vault can neither hide a version or a grant, nor bring back an old one, nor add one.
 */
import { toBase64Url } from "../../base/base64.js";
import { mapInBatches } from "../../base/batches.js";
import { FieldError } from "../../base/json.js";
import { contradiction, fromVault, VaultError } from "../errors.js";
import { ItemKey, manifests } from "../formats/item.js";
import { type Change, changes, type PutItem } from "../formats/change.js";
import { type Account, hashOf, isSameAccount, quickHashOf } from "../formats/forms.js";
import { grants, withdrawals } from "../formats/grant.js";
import { orNothing } from "../formats/jose.js";
import { confirmedMarks, type Keyring, keyrings, withOwn } from "../formats/keyring.js";
import type { VaultOptions } from "../options.js";
import { type DeviceState, type GivenGrant, hashOfHoldings, type HeldVersion, inForce, nameOf } from "./device-state.js";
import type { OpenAnswer } from "./open-answer.js";

type Report = VaultOptions["listProgress"];

/**
 * Verifies the vault's answer, and returns the device's new state. If any part is wrong, it throws, and nothing is applied.
 * @param key The key of the keyring.
 * @throws {VaultError}
 */
export async function synchronise(
  known: DeviceState,
  answer: OpenAnswer,
  account: Account,
  key: Uint8Array,
  report?: Report,
): Promise<DeviceState> {
  if (answer.state.keyrings.length === 0) {
    return withoutAccount(known, answer);
  }
  return fromVault(async () => {
    const chain = await readChain(known, answer, account);
    const last = chain.at(-1);
    const state = last ? await apply(known, answer, chain, last, key, report) : known;
    const isNew = answer.confirmations !== "" && answer.confirmations !== state.confirmations;
    // If the vault's list of confirmed contacts is missing or invalid, the device keeps its own list.
    return isNew && (await confirmedMarks(answer.confirmations, await keyrings.open(state.keyring, key)))
      ? { ...state, confirmations: answer.confirmations }
      : state;
  });
}

/**
 * The error for a vault that shows an older state than this device has seen.
 * @param lacksChanges Whether a restore from a backup could explain that state.
 */
export function olderData(lacksChanges: boolean): VaultError {
  return contradiction("it shows older data than this device saw before, or leaves Changes out", lacksChanges);
}

/**
 * The device's state if the vault has no account for the user. It keeps the vault's counter, which a new account continues. It throws if
 * the device still knows an account.
 */
export function withoutAccount(known: DeviceState, { state }: OpenAnswer): DeviceState {
  if (known.keyring) {
    throw new VaultError("accountGone", "the vault says that the account was deleted; if no device of yours did that, the vault hides it");
  }
  return { ...known, counter: Number(state.counter), lastChange: state.change.length === 32 ? toBase64Url(state.change) : undefined };
}

/**
 * Checks that a manifest and a wrapped key belong to one of the owner's versions, and unwraps the key.
 * @throws {FieldError}
 */
export async function openKey(put: PutItem, manifestJws: string, wrapped: string, own: Uint8Array): Promise<ItemKey> {
  const manifest = manifests.readUnverified(manifestJws);
  if (
    (await quickHashOf(manifestJws)) !== put.manifest ||
    nameOf(manifest) !== nameOf(put) ||
    manifest.content !== put.content ||
    manifest.card !== put.card
  ) {
    throw new FieldError("manifest", "the one of this attribute and version");
  }
  return ItemKey.unwrap(wrapped, own, manifest);
}

/** Checks that the new Changes continue the device's state. Each has the hash of the one before, so the last signature covers them all. */
async function readChain(known: DeviceState, answer: OpenAnswer, account: Account): Promise<Change[]> {
  let { counter, lastChange } = known;
  const chain: Change[] = [];
  for (const [change, hash] of await answer.readChanges()) {
    // A new device has nothing to compare the first Change with. Its counter can continue that of a deleted account.
    const follows = counter === 0 || (change.counter === counter + 1 && change.previous === lastChange);
    if (!follows || !isSameAccount(change, account)) {
      throw contradiction("its Changes do not follow the last one that this device saw", chain.length === 0 && counter > 0);
    }
    counter = change.counter;
    lastChange = hash;
    chain.push(change);
  }
  if (toBase64Url(answer.state.change) !== lastChange || answer.state.counter !== BigInt(counter)) {
    throw olderData(chain.length === 0 && counter > 0);
  }
  return chain;
}

async function apply(
  known: DeviceState,
  answer: OpenAnswer,
  chain: readonly Change[],
  last: Change,
  key: Uint8Array,
  report: Report,
): Promise<DeviceState> {
  const lastJws = answer.changes.at(-1) ?? "";
  const sealed = await keyringUnder(key, answer, last);
  const keyring = await keyrings.open(sealed, key);
  await changes.verify(lastJws, keyring.former_signing ?? keyring.signing);
  const versions = versionsAfter(known.versions, chain);
  const given = givenAfter(known.given, chain, answer);
  if (keyring.counter !== last.counter || keyring.state !== (await hashOfHoldings(versions, inForce({ given })))) {
    throw contradiction("its list is not the one that the owner's last device stored");
  }
  return {
    ...known,
    counter: last.counter,
    lastChange: hashOf(lastJws),
    keyring: sealed,
    isRootChanging: last.former_keyring !== undefined,
    versions: await withCards(versions, known, answer, keyring, report),
    given,
  };
}

/** Finds the keyring that this key decrypts: the present keyring, or during a change of the root its copy under the former root. */
async function keyringUnder(key: Uint8Array, answer: OpenAnswer, last: Change): Promise<string> {
  for (const hash of [last.keyring, last.former_keyring]) {
    if (hash && (await keyrings.isUnder(answer.find(hash), key))) {
      return answer.find(hash);
    }
  }
  throw new VaultError("wrongRoot", "this root does not open the account");
}

export function versionsAfter(before: readonly PutItem[], chain: readonly Pick<Change, "put" | "remove" | "delete_account">[]): PutItem[] {
  const versions = new Map(before.map((put) => [nameOf(put), put]));
  for (const change of chain) {
    if (change.delete_account) {
      versions.clear();
    }
    change.put.forEach((put) => versions.set(nameOf(put), put));
    change.remove.forEach((removed) => versions.delete(nameOf(removed)));
  }
  return [...versions.values()];
}

function givenAfter(before: readonly GivenGrant[], chain: readonly Change[], answer: OpenAnswer): GivenGrant[] {
  const given = new Map(before.map((grant) => [grant.item.grant, grant]));
  for (const change of chain) {
    for (const item of change.grant) {
      const signed = answer.find(item.grant);
      given.set(item.grant, {
        item,
        signed,
        grant: grants.readUnverified(signed),
        consent: answer.find(item.own_consent),
        answer: answer.answers.get(item.grant),
      });
    }
    for (const { grant, withdrawal } of change.withdraw) {
      const ended = given.get(grant);
      if (ended) {
        given.set(grant, { ...ended, withdrawal, withdrawn: withdrawals.readUnverified(answer.find(withdrawal)).time });
      }
    }
  }
  return [...given.values()];
}

async function withCards(
  versions: readonly PutItem[],
  known: DeviceState,
  answer: OpenAnswer,
  keyring: Keyring,
  report: Report,
): Promise<HeldVersion[]> {
  const read = new Map(known.versions.map((held) => [held.manifest, held]));
  const total = versions.filter(({ manifest }) => !read.has(manifest)).length;
  let done = 0;
  return withOwn(keyring, (own) =>
    mapInBatches(versions, async (put) => {
      const before = read.get(put.manifest);
      if (before) {
        return before === put ? before : { ...put, about: before.about };
      }
      report?.({ stage: "decrypting", done: ++done, total });
      const card = answer.find(put.card);
      const key = await openKey(put, answer.find(put.manifest), answer.find(put.key), own);
      return { ...put, about: await orNothing(key.openCard(card)).finally(() => key.dispose()) };
    }),
  );
}
