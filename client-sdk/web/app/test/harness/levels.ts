/** People at each level, and what they do to move up. */
import { expect } from "vitest";
import { VaultClient } from "../../../sdk/src/vault/index.js";
import { realm } from "../../../sdk/test/harness/user.js";
import { makeRoot } from "../../../sdk/src/new-key/index.js";
import type { Level } from "../../src/settings/levels.js";
import { Person, SECRET } from "../../../sdk/test/harness/person.js";
import type { Tab } from "./tab.js";
import { shareWithBen } from "./theft.js";
import { choose, contentsOf, downloaded, file } from "./things.js";

export const ALL_LEVELS = { levels: ["service", "custodians", "own"], service: realm.service };

export const SERVICE_LINE = "Acme Vault keeps your key. Acme Vault, and anybody who signs in as you, can open your vault.";

export const keyFile = (root: Uint8Array) => file("key.txt", Buffer.from(root));

/** A person who has stored and shared something. */
export class Mover {
  private constructor(
    readonly person: Person,
    readonly level: Level,
    readonly root: Uint8Array,
    private readonly invitation: string,
  ) {}

  static async at(level: Level): Promise<Mover> {
    const [person, root] = [new Person(), makeRoot(level)];
    if (level === "service") {
      await (await person.service()).enroll(root);
    }
    const vault = await (level === "custodians" ? person.settleIn(root) : VaultClient.open(root, await person.vaultOptions()));
    await shareWithBen(vault, await vault.put("1990-04-17", { name: "Date of birth" }));
    return new Mover(person, level, root, await vault.contacts.invitation());
  }

  /** Takes a new browser into the vault, with what the person had before any move. */
  async enter(tab: Tab, fragment = ""): Promise<Tab> {
    await tab.visit(fragment);
    await tab.signIn(this.person);
    if (this.level === "custodians") {
      await tab.trySecret(SECRET);
    } else {
      await (this.level === "service" ? tab.press("Open my vault") : choose(tab, "Choose the key file", keyFile(this.root)));
    }
    return tab;
  }

  /** The former root opens nothing, the item is there, the keys are new, and all shares have ended. */
  async expectReplacedBy(root: Uint8Array): Promise<void> {
    const options = { ...(await this.person.vaultOptions()), createAccount: false };
    const vault = await VaultClient.open(root, options);
    await expect(VaultClient.open(this.root, options)).rejects.toMatchObject({ failure: "wrongRoot" });
    expect([vault.hasReplacedKeys, await contentsOf(vault)]).toEqual([true, { "Date of birth": "1990-04-17" }]);
    expect(await vault.shares.list()).toMatchObject([{ withdrawn: expect.any(Date) }]);
    expect(await vault.contacts.invitation()).not.toBe(this.invitation);
    expect(await vault.contacts.unconfirmed()).toHaveLength(1);
  }
}

/** From the choice of a level to the walk's first question. */
export async function chooseLevel(tab: Tab, title: string): Promise<void> {
  await tab.press(new RegExp(`^${title}`));
  await tab.sees("All sharing ends");
  await tab.press("Continue");
}

/** Downloads a new key, and hands its file back. */
export async function saveNewKey(tab: Tab): Promise<Uint8Array> {
  const root = new Uint8Array((await downloaded(tab, "Download my key")).content);
  await choose(tab, "Choose the key file", keyFile(root));
  return root;
}

export async function finishMove(tab: Tab): Promise<void> {
  await tab.press("Finish now");
  await tab.press("Finish");
  await tab.seesHeading("You have a new key");
}
