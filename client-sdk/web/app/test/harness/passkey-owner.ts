import { Vault } from "../../../sdk/src/generated/custodian/vault/v1/vault_pb.js";
import { makeRoot } from "../../../sdk/src/entries/new-key.js";
import { open } from "../../../sdk/src/vault/flows/opening.js";
import { findSlots, VaultClient } from "../../../sdk/src/entries/vault.js";
import { signedSlots, verifiedSlots } from "../../../sdk/src/vault/slots/slots.js";
import { Person, SECRET } from "../../../sdk/test/harness/person.js";
import { realm } from "../../../sdk/test/harness/user.js";
import { addPasskey, Authenticator } from "./authenticator.js";
import type { Tab } from "./tab.js";

/** Settings whose custodians have names without jargon, so that a test can inspect "Protection". */
export const NAMED_CUSTODIANS = {
  custodians: {
    ...realm.set,
    nodes: realm.set.nodes.map((node, at) => ({ ...node, operator: `Trust ${at + 1}`, region: `Land ${at + 1}` })),
  },
};

/** A person with custodians and one item, in an open vault to which they have just added the passkey "My phone". */
export async function withPasskey(tab: Tab, maxAttempts = 10) {
  const [person, root] = [new Person(), makeRoot("custodians")];
  await (await person.custody({ maxAttempts })).enroll(root, SECRET);
  await (await VaultClient.open(root, await person.vaultOptions())).put("Oslo", { name: "Place of birth" });
  const authenticator = await Authenticator.of(tab);
  await addPasskey(await tab.enter(person));
  return { person, root, tab, authenticator };
}

export async function countSlots(person: Person): Promise<number> {
  return (await findSlots(await person.vaultOptions())).slots.length;
}

/** Stores a copy of the first slot, with other fields. */
export async function copySlot(person: Person, root: Uint8Array, change: (slot: { time: number }) => object): Promise<void> {
  const session = await open(root, await person.vaultOptions());
  const slot = signedSlots.readUnverified((await verifiedSlots(session)).slots[0]!.jws);
  const copy = await signedSlots.sign({ ...slot, ...change(slot) }, (await session.openKeyring()).signing);
  await session.calls.unary(Vault.method.putSlot, { slot: copy });
}
