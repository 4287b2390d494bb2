import { expect } from "vitest";
import { VaultClient, type VaultItem } from "../../../sdk/src/vault/index.js";
import { makeRoot } from "../../../sdk/src/new-key/index.js";
import { Person, SECRET } from "../../../sdk/test/harness/person.js";
import type { Tab } from "./tab.js";

export const NEW_SECRET = "harbour thistle marble fiddle";
export const THIRD_SECRET = "saddle comet willow biscuit";

/** The calls that change something, in the order of a walk. A Change is named with its number, and the others go to every node. */
export const CHANGING = ["Change 1", "Change 2", "Deposit", "Activate", "Evaluate", "Change 3", "Change 4", "Retire"];

/** Tells when a walk has reached a call. From then on, it has reached every call, as if the device had died. */
export function breakAt(point: string): (method: string) => boolean {
  let changes = 0;
  let isReached = false;
  return (method) => (isReached ||= point === (method === "Change" ? `Change ${++changes}` : method));
}

/** Cuts the network from a call on, as if the device had died. */
export async function dieAt({ page }: Tab, point: string): Promise<void> {
  const isReached = breakAt(point);
  await page
    .context()
    .route(/\/custodian\.[\w.]+\/\w+$/, (route) =>
      isReached(route.request().url().split("/").at(-1)!) ? route.abort() : route.fallback(),
    );
}

let reader: Promise<string> | undefined;

export async function shareWithBen(vault: VaultClient, item: VaultItem): Promise<void> {
  const contact = await vault.contacts.add("Ben", await (reader ??= new Person("ben").settleIn().then((his) => his.contacts.invitation())));
  await vault.shares.share(
    item,
    contact,
    { purpose: "A present", controller: "Ben", text: "Ben may read it." },
    new Date(Date.now() + 86_400_000),
  );
}

/** A person who has stored and shared something, and whose root a thief has. */
export class Victim {
  private constructor(
    readonly person: Person,
    readonly root: Uint8Array,
    private readonly invitation: string,
  ) {}

  static async make(root = makeRoot("custodians")): Promise<Victim> {
    const person = new Person();
    const vault = await person.settleIn(root);
    const item = await vault.put("1990-04-17", { name: "Date of birth" });
    await vault.put("Alex Example", { name: "Name" });
    await shareWithBen(vault, item);
    return new Victim(person, root, await vault.contacts.invitation());
  }

  /** The former secret and root open nothing, every item is there, the keys are new, and all shares have ended. */
  async expectSafe(secret: string): Promise<void> {
    const custody = await this.person.custody();
    const vault = await this.person.recover(secret);
    expect(await custody.describe()).toMatchObject({ leftovers: [], missingAt: [] });
    await expect(custody.recover(SECRET)).rejects.toMatchObject({ name: "WrongSecretError" });
    await expect(VaultClient.open(this.root, await this.person.vaultOptions())).rejects.toMatchObject({ failure: "wrongRoot" });
    expect(vault.isRootChanging).toBe(false);
    expect(await Promise.all(vault.list().map(async ({ id }) => (await vault.get(id)).data.text()))).toEqual([
      "1990-04-17",
      "Alex Example",
    ]);
    expect(await vault.shares.list()).toMatchObject([{ withdrawn: expect.any(Date) }]);
    expect(await vault.contacts.invitation()).not.toBe(this.invitation);
    expect(await vault.contacts.unconfirmed()).toHaveLength(1);
  }
}

/** From the walk's first screen to its first question. */
export async function typeSecret(tab: Tab, secret: string): Promise<void> {
  await tab.sees("First secure your sign-in");
  await tab.press("Continue");
  await tab.trySecret(secret, "Continue");
}

/** Chooses the new secret, and cuts the network at a call. Afterwards the network works again. */
export async function breakWalk(tab: Tab, point: string): Promise<void> {
  await tab.seesHeading("Choose a new secret");
  await dieAt(tab, point);
  await tab.chooseSecret(NEW_SECRET, "Replace my key");
  await tab.seesHeading("Your key is not fully replaced yet");
  await tab.page.context().unrouteAll();
}

export async function goOn(tab: Tab): Promise<void> {
  await tab.press("Yes, go on from there");
  await tab.press("Finish");
  await tab.seesHeading("The stolen key no longer works");
}

export async function beginAgain(tab: Tab): Promise<void> {
  await tab.chooseSecret(THIRD_SECRET, "Replace my key");
  await tab.seesHeading("The stolen key no longer works");
}
