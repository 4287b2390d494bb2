/** People at each level, and what they do to move up. */
import type { Owner } from "../../../sdk/test/harness/owner.js";
import { SECRET } from "../../../sdk/test/harness/person.js";
import { realm } from "../../../sdk/test/harness/user.js";
import type { Tab } from "./tab.js";
import { skipFormerKey } from "./theft.js";
import { choose, downloaded, file } from "./items.js";

export const ALL_LEVELS = { levels: ["service", "custodians", "own"], service: realm.service };

const OPERATORS = ["Alder Trust", "Birch & Sons", "Cedar Cooperative", "Dogwood Notaries", "Elm Foundation"];

/** Settings whose custodians have the names of the demo. */
export const DEMO_CUSTODIANS = {
  custodians: { ...realm.set, nodes: realm.set.nodes.map((node, at) => ({ ...node, operator: OPERATORS[at], region: `Land ${at + 1}` })) },
};

export const SERVICE_LINE = "Acme Vault keeps your key, and can open your vault";

export const keyFile = (root: Uint8Array) => file("key.txt", Buffer.from(root));

/** Takes a new browser into the vault, with what the person had before any move. */
export async function enterAs({ person, holder, root }: Owner, tab: Tab, fragment = ""): Promise<Tab> {
  await tab.visit(fragment);
  await tab.signIn(person);
  if (holder === "custodians") {
    await tab.trySecret(SECRET);
  } else {
    await (holder === "service" ? tab.press("Open my vault") : choose(tab, "Choose the key file", keyFile(root)));
  }
  return tab;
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

/** The service still has the former key. */
export async function finishMove(tab: Tab): Promise<void> {
  await tab.press("Finish now");
  await tab.press("Finish");
  await skipFormerKey(tab);
  await tab.seesHeading("You have a new key");
}
