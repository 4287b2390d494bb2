import { bytesOf, randomBytes } from "../../src/base/bytes.js";
import { toBase64Url } from "../../src/base/base64.js";
import { open } from "../../src/vault/flows/opening.js";
import { putSigned } from "../../src/vault/slots/slots.js";
import { openState } from "../../src/vault/account/device-state.js";
import { findInvitation, contactFileOf } from "../../src/vault/formats/invitation.js";
import { publicKeyOf } from "../../src/vault/formats/hybrid-jwe.js";
import { hybridKeys, keyOfRoot, type Keyring, keyrings } from "../../src/vault/formats/keyring.js";
import { type Request, requests } from "../../src/vault/formats/request.js";
import type { VaultClient, VaultOptions } from "../../src/entries/vault.js";
import { type Line, VAULT } from "../harness/line.js";
import { realm } from "../harness/user.js";
import { memoryStore, opened } from "./opened.js";

export type Person = Awaited<ReturnType<typeof opened>>;

export const WORDS = { purpose: "to send a parcel", controller: "Ben, Leeds", text: "Ben may read it." };
export const DAY_MS = 24 * 60 * 60 * 1000;

export const tomorrow = () => new Date(Date.now() + DAY_MS);
export const userOf = ({ user }: Pick<Person, "user">) => ({ iss: realm.issuer, sub: user.subject });

/** Two users who have each other's invitation. Anna has stored her address. */
export async function friends() {
  const [anna, ben] = await Promise.all([opened(), opened()]);
  const [toBen, toAnna] = await Promise.all([meet(anna, "Ben", ben), meet(ben, "Anna", anna)]);
  const address = await anna.vault.put("1 Mill Lane", { name: "Address" });
  const share = (device = anna.vault) => device.shares.share(address, toBen, WORDS, tomorrow());
  return { anna, ben, toBen, toAnna, address, share };
}

export async function meet(person: Person, name: string, other: Person) {
  return person.vault.contacts.add(name, await other.vault.contacts.invitation());
}

/** The text of the newest item that is shared with this device's user. */
export async function sharedText(vault: VaultClient): Promise<string> {
  const [item] = await vault.shares.sharedWithMe();
  return (await vault.shares.getShared(item!)).data.text();
}

export async function keyringOf({ reopen, root }: Person): Promise<Keyring> {
  const [store, key] = [memoryStore(), keyOfRoot(root, VAULT)];
  await reopen(root, { store });
  return keyrings.open((await openState((await store.load())!, key))!.keyring, key);
}

/** Publishes somebody else's hybrid key under the account's own signature. */
export async function publishForeignKey(root: Uint8Array, options: VaultOptions): Promise<void> {
  const session = await open(root, options);
  const { key } = publicKeyOf({ kty: "hybrid", own: toBase64Url(randomBytes(32)), vault: VAULT });
  await session.inTurn((turn) =>
    putSigned(session, turn, async (place, signing) => ({ jws: await hybridKeys.sign({ ...place, key, time: Date.now() }, signing) })),
  );
}

/** The link of a request for a name, an optional passport and an address. The SDK has no business's side. */
export async function linkBy(bank: Person, fields: Partial<Request> = {}): Promise<string> {
  const request: Request = {
    v: 1,
    vault: VAULT,
    asker: userOf(bank),
    domain: "bank.example",
    reference: crypto.randomUUID(),
    items: [{ kind: "name" }, { kind: "passport", optional: true }, { kind: "address" }],
    terms: { v: 1, ...WORDS, withdraw: "in the app", language: "en" },
    read_for: DAY_MS,
    return: "https://bank.example/back?step=2",
    time: Date.now(),
    expires: Date.now() + DAY_MS,
    ...fields,
  };
  return `https://app.example/#request=${await requests.sign(request, (await keyringOf(bank)).signing)}`;
}

export async function contactFileBy({ vault }: Person): Promise<Uint8Array> {
  return bytesOf(contactFileOf(findInvitation(await vault.contacts.invitation(), { vault: "", iss: "", sub: "" })));
}

/** Records the vault's next answer to a call. */
export async function record(line: Line, method: string, call: () => Promise<unknown>): Promise<any[]> {
  let recorded: any[] = [];
  line.lieInStream([VAULT], method, (messages) => (recorded = [...messages]));
  await call();
  line.repair();
  return recorded;
}

export function partsOf(messages: any[], kind: string): any[] {
  return messages.filter(({ part }) => part.case === kind).map(({ part }) => part.value);
}
