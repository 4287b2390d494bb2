// Stage: web-moves
import { expect, test } from "vitest";
import { VaultClient } from "../../sdk/src/entries/vault.js";
import { turn } from "../../sdk/test/harness/effort.js";
import { NEW_SECRET, Owner } from "../../sdk/test/harness/owner.js";
import { Person, SECRET } from "../../sdk/test/harness/person.js";
import { realm } from "../../sdk/test/harness/user.js";
import { useApp } from "./harness/app.js";
import { ALL_LEVELS, chooseLevel, enterAs, finishMove, keyFile, saveNewKey, SERVICE_LINE } from "./harness/levels.js";
import type { Tab } from "./harness/tab.js";
import { ADD_ROOT, beginTheft, dieAt, REPLACE_KEYS, seesBroken, SETTLE, skipFormerKey } from "./harness/theft.js";
import { choose, downloaded, eventually } from "./harness/items.js";

const app = useApp(ALL_LEVELS);

const recordAt = async (client: Promise<{ describe(): Promise<{ record: unknown }> }>) => (await (await client).describe()).record;

async function signedIn(person: Person): Promise<Tab> {
  const tab = await app.newDevice();
  await tab.visit();
  await tab.signIn(person);
  return tab;
}

async function diesOnTheWayToCustodians(point: string): Promise<Owner> {
  const mover = await Owner.at("service");
  const tab = await enterAs(mover, await app.newDevice(), "#/protection/move");
  await chooseLevel(tab, "Custodians keep my key");
  await tab.page.getByLabel("New secret", { exact: true }).waitFor();
  await dieAt(tab, point);
  await tab.chooseSecret(SECRET, "Move my key");
  await tab.seesHeading("Your key is not fully replaced yet");
  return mover;
}

/** From the choice of a level to the last button. */
async function askForFile(tab: Tab, { holder }: Owner): Promise<Uint8Array> {
  await chooseLevel(tab, "Only I keep my key");
  if (holder === "custodians") {
    await tab.trySecret(SECRET, "Continue");
  }
  const root = await saveNewKey(tab);
  await tab.sees("Your new key is in key.txt");
  return root;
}

test.each(turn([ADD_ROOT, "Prepare", "Deposit"]))("MoveToCustodians_BrokenOffAt %s_BeginsAgainInAFreshProfile", async (point) => {
  const mover = await diesOnTheWayToCustodians(point);

  const tab = await enterAs(mover, await app.newDevice(), "#/protection/move");
  if (!point.startsWith("Change")) {
    await tab.press("Begin again");
  }
  await chooseLevel(tab, "Custodians keep my key");
  await tab.chooseSecret(NEW_SECRET, "Move my key");
  await tab.seesHeading("You have a new key");

  await mover.expectReplacedBy((await (await mover.person.custody()).recover(NEW_SECRET)).privateKey);
  expect(await recordAt(mover.person.service())).toBeUndefined();
});

test.each(turn(["Activate", "Evaluate", SETTLE, REPLACE_KEYS, "Delete"]))(
  "MoveToCustodians_BrokenOffAt %s_GoesOnInAFreshProfile",
  async (point) => {
    const mover = await diesOnTheWayToCustodians(point);

    const tab = await (await app.newDevice()).enter(mover.person);
    if (point !== "Delete") {
      await finishMove(tab);
    }

    await eventually(() => recordAt(mover.person.service())).toBeUndefined();
    await mover.expectReplacedBy((await (await mover.person.custody()).recover(SECRET)).privateKey);
  },
);

test("MoveToCustodians_WhoseSecretIsForgottenHalfway_BeginsAgainWithTheServicesKey", async () => {
  const mover = await diesOnTheWayToCustodians(SETTLE);

  const tab = await signedIn(mover.person);
  await tab.press("I can't get in");
  await tab.press(/^I was moving my key/);
  await tab.press("Finish now");
  await tab.seesHeading("A change of your key was interrupted");
  await tab.press("Begin again");
  await tab.press(/^Custodians keep my key/);
  await tab.sees("Number of this fresh start");
  await tab.press("Continue");
  await tab.chooseSecret(NEW_SECRET, "Move my key");
  await tab.seesHeading("You have a new key");

  await mover.expectReplacedBy((await (await mover.person.custody()).forRestart(1).recover(NEW_SECRET)).privateKey);
  await tab.press("Lock");
  await tab.unlock(NEW_SECRET);
});

test("Move_UndoneWithTheServicesKey_LetsThePersonStoreAgain", async () => {
  const mover = await diesOnTheWayToCustodians("Prepare");

  const tab = await enterAs(mover, await app.newDevice());
  await tab.press("Finish now");
  await tab.control("Keep my key as it was").waitFor();
  await tab.inspect("move-interrupted");
  await tab.press("Keep my key as it was");
  await tab.sees("Your key stays as it was");
  await tab.inspect("protection-service");

  await (await VaultClient.open(mover.root, await mover.person.vaultOptions())).put("more", { name: "More" });
});

test("Move_FailedAndLeftForAnotherScreen_FinishesNothingWithTheFormerKey", async () => {
  const mover = await Owner.at("service");
  const tab = await enterAs(mover, await app.newDevice(), "#/protection/move");
  const root = await askForFile(tab, mover);
  await dieAt(tab, SETTLE);
  await tab.press("Replace my key");
  await tab.seesHeading("Your key is not fully replaced yet");
  await tab.page.context().unrouteAll();

  await tab.press("My items");
  await tab.press("Finish now");
  await choose(tab, "Go on with the new key file", keyFile(root));
  await tab.press("Finish");
  await skipFormerKey(tab);
  await tab.seesHeading("You have a new key");

  await mover.expectReplacedBy(root);
});

const TO_FILE = (["service", "custodians"] as const).flatMap((level) =>
  [ADD_ROOT, SETTLE, REPLACE_KEYS, "Delete"].map((point) => [level, point] as const),
);

test.each(turn(TO_FILE))("MoveToAFile_From %s, broken off at %s_GoesOnInAFreshProfile", async (level, point) => {
  const mover = await Owner.at(level);
  const first = await enterAs(mover, await app.newDevice(), "#/protection/move");
  let root = await askForFile(first, mover);
  await dieAt(first, point);
  await first.press("Replace my key");
  await first.seesHeading("Your key is not fully replaced yet");

  const tab = await enterAs(mover, await app.newDevice(), "#/protection/move");
  if (point === ADD_ROOT) {
    root = await askForFile(tab, mover);
    await tab.press("Replace my key");
  } else {
    await choose(tab, point === SETTLE ? "Go on with the new key file" : "Use my key file instead", keyFile(root));
    await (point === "Delete" ? tab.sees("Only you keep your key") : tab.press("Finish"));
    if (level === "service" && point !== "Delete") {
      await skipFormerKey(tab);
    }
  }
  if (point !== "Delete") {
    await tab.seesHeading("You have a new key");
  }
  if (level === "custodians" && point !== ADD_ROOT) {
    if (point === "Delete") {
      await tab.press("Lock");
      await tab.press("I have a key file");
      await choose(tab, "Choose the key file", keyFile(root));
      await tab.visit("#/protection");
    }
    await tab.press("Destroy the former key");
    await tab.trySecret(SECRET, "Destroy the former key");
    await skipFormerKey(tab);
    await tab.sees("Your former key is destroyed");
  }

  await eventually(() => recordAt(level === "service" ? mover.person.service() : mover.person.custody())).toBeUndefined();
  await mover.expectReplacedBy(root);
});

test("MoveToAFile_AbandonedAndUnlockedWithThatFile_SendsThePersonBackToTheSecret", async () => {
  const mover = await Owner.at("custodians");
  const root = await askForFile(await enterAs(mover, await app.newDevice(), "#/protection/move"), mover);
  const tab = await signedIn(mover.person);

  await tab.press("I have a key file");
  await choose(tab, "Choose the key file", keyFile(root));

  await tab.sees("This key file may be from a move that you did not finish");
  // After a restored backup, the file of a finished move meets the same refusal, and is the only copy of the new key.
  expect(await tab.page.locator(".notice", { hasText: "This key file" }).innerText()).toMatch(/Keep the file.*restored/);
  await tab.openTopic("Who keeps my key");
  await tab.seesHeading("Who keeps my key");
  await tab.inspect("abandoned-file");
  expect(await tab.page.getByText(/Only (you|I) keep/).count()).toBe(0);
  await tab.press("My items");
  await tab.press("Lock");
  await tab.trySecret(SECRET);
  await tab.sees("Date of birth");
});

/** This walk has no question, so the Change that ends the sharing counts too. */
const SETTLE_AFTER_THEFT = "Change 3";

const THEFT_POINTS = [undefined, ...turn(["Deposit", SETTLE_AFTER_THEFT, "Retire"])];

test.each(THEFT_POINTS)("Theft_AtTheService_GivesItANewKey; broken off at %s", async (point) => {
  const mover = await Owner.at("service");
  let tab = await enterAs(mover, await app.newDevice(), "#/protection/stolen");
  await tab.sees(SERVICE_LINE);
  await dieAt(tab, point ?? "no call");
  await beginTheft(tab);
  if (point) {
    await seesBroken(tab);
    tab = await enterAs(mover, await app.newDevice(), point === "Deposit" ? "#/protection/stolen" : "");
  }
  if (point === "Deposit") {
    await beginTheft(tab);
  }
  await (point === SETTLE_AFTER_THEFT
    ? finishMove(tab)
    : tab.sees(point === "Retire" ? "Date of birth" : "The stolen key no longer works"));

  mover.person.signInAgain();
  await eventually(async () => (await (await mover.person.service()).describe()).leftovers).toEqual([]);
  await mover.expectReplacedBy((await (await mover.person.service()).recover()).privateKey);
});

test("Theft_OfAKeyFile_NeedsThatFileAndGivesANewOne", async () => {
  const mover = await Owner.at("own");
  const tab = await enterAs(mover, await app.newDevice(), "#/protection/stolen");
  await beginTheft(tab);
  await tab.sees("First show that you have your present key file");
  await choose(tab, "Choose the key file", keyFile(mover.root));
  const root = await saveNewKey(tab);
  await tab.press("Replace my key");
  await tab.seesHeading("The stolen key no longer works");

  await mover.expectReplacedBy(root);
  await tab.press("Activity");
  await tab.sees("Your vault confirms this list");
});

test.each(["service", "own"] as const)("Delete_AtTheLevel %s_LeavesNeitherVaultNorKey", async (level) => {
  const mover = await Owner.at(level);
  const tab = await enterAs(mover, await app.newDevice(), "#/protection/delete");
  await tab.sees("This cannot be undone");
  await (level === "own" ? choose(tab, "Choose the key file", keyFile(mover.root)) : tab.press("Continue"));
  await tab.page.getByLabel("I understand").check();
  await tab.press("Delete everything");
  await tab.seesHeading("Your vault is deleted");

  expect((await VaultClient.describe(await mover.person.vaultOptions())).hasAccount).toBe(false);
  expect(await recordAt(mover.person.service())).toBeUndefined();
});

test("Service_AsTheOnlyLevel_NeedsNoCustodiansAndItsSpareOpensWhileItIsDown", async () => {
  Object.assign(app.settings, { levels: ["service"], custodians: undefined });
  const tab = await signedIn(new Person());
  await tab.sees("Acme Vault can open your vault. So can a thief of your sign-in");
  await tab.inspect("service-first-time");
  await tab.press("Create my vault");
  await tab.openTopic("Keep a spare key");
  const { content } = await downloaded(tab, "Download my key");
  await tab.press("Activity");
  await tab.sees("The service that keeps your key confirms this list");

  await tab.press("Lock");
  await tab.sees("Welcome back");
  await tab.inspect("service-open");
  for (const { address } of realm.service.nodes) {
    await tab.page.context().route(`${address}/**`, (route) => route.abort());
  }
  await tab.press("Open my vault");
  await tab.sees("The service that keeps your key did not do that");
  await choose(tab, "Use my key file instead", keyFile(content));
  await tab.page.getByRole("navigation").waitFor();
  await tab.sees(SERVICE_LINE);
});
