import { expect } from "vitest";
import { makeRoot, type RootHolder } from "../../src/entries/new-key.js";
import { VaultClient, type VaultItem } from "../../src/entries/vault.js";
import { Person, SECRET } from "./person.js";

export const NEW_SECRET = "harbour thistle marble fiddle";
export const THIRD_SECRET = "saddle comet willow biscuit";

let reader: Promise<string> | undefined;

/** @param invitation That of the reader. Default: one whom all tests share. */
export async function shareWithBen(vault: VaultClient, item: VaultItem, invitation?: string): Promise<void> {
  const his = invitation ?? (await (reader ??= new Person("ben").settleIn().then((opened) => opened.contacts.invitation())));
  const terms = { purpose: "A present", controller: "Ben", text: "Ben may read it." };
  await vault.shares.share(item, await vault.contacts.add("Ben", his), terms, new Date(Date.now() + 86_400_000));
}

/** A person who has stored and shared something, and is about to get a new key. */
export class Owner {
  constructor(
    readonly person: Person,
    readonly holder: RootHolder,
    readonly root: Uint8Array,
    private readonly invitation: string,
  ) {}

  static async at(holder: RootHolder, root = makeRoot(holder), person = new Person()): Promise<Owner> {
    if (holder === "service") {
      await (await person.service()).enroll(root);
    }
    const vault = await (holder === "custodians" ? person.settleIn(root) : VaultClient.open(root, await person.vaultOptions()));
    await shareWithBen(vault, await vault.put("1990-04-17", { name: "Date of birth" }));
    return new Owner(person, holder, root, await vault.contacts.invitation());
  }

  async open(root = this.root): Promise<VaultClient> {
    return VaultClient.open(root, { ...(await this.person.vaultOptions()), createAccount: false });
  }

  /** The former root opens nothing, the item is there, the keys are new, and all shares have ended. */
  async expectReplacedBy(root: Uint8Array): Promise<void> {
    this.person.signInAgain();
    const vault = await this.open(root);
    await expect(this.open()).rejects.toMatchObject({ failure: "wrongRoot" });
    expect([vault.isRootChanging, vault.hasFormerKeys]).toEqual([false, false]);
    expect(await Promise.all(vault.list().map(async ({ id }) => (await vault.get(id)).data.text()))).toEqual(["1990-04-17"]);
    expect(await vault.shares.list()).toMatchObject([{ withdrawn: expect.any(Date) }]);
    expect(await vault.contacts.invitation()).not.toBe(this.invitation);
    expect(await vault.contacts.unconfirmed()).toHaveLength(1);
  }

  /** The same at the custodians. They keep one record, which the former secret does not open. */
  async expectSafe(secret: string): Promise<void> {
    this.person.signInAgain();
    const custody = await this.person.custody();
    const recovered = await custody.recover(secret);
    await recovered.settlement;
    expect(await custody.describe()).toMatchObject({ leftovers: [], missingAt: [] });
    await expect(custody.recover(SECRET)).rejects.toMatchObject({ name: "WrongSecretError" });
    await this.expectReplacedBy(recovered.privateKey);
  }
}
