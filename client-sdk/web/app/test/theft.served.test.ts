// Stage: web-theft
import { expect, test } from "vitest";
import { turn } from "../../sdk/test/harness/effort.js";
import { NEW_SECRET, Owner, THIRD_SECRET } from "../../sdk/test/harness/owner.js";
import { Person, SECRET } from "../../sdk/test/harness/person.js";
import { APP } from "../../sdk/test/harness/servers.js";
import { useApp } from "./harness/app.js";
import { ALL_LEVELS, chooseLevel, DEMO_CUSTODIANS, keyFile, saveNewKey } from "./harness/levels.js";
import { ownVault } from "./harness/own-vault.js";
import { ADD_ROOT, beginAgain, breakWalk, goOn, REPLACE_KEYS, SETTLE, typeSecret } from "./harness/theft.js";
import { choose, file } from "./harness/items.js";

const app = useApp(DEMO_CUSTODIANS);

const CHANGING = [ADD_ROOT, "Deposit", "Activate", "Evaluate", SETTLE, REPLACE_KEYS, "Retire"];

test.each(turn(CHANGING))("Walk_InABrowserBrokenOffAt %s_EndsAfterAReload", async (point) => {
  const owner = await Owner.at("custodians");
  const tab = await (await app.newDevice()).enter(owner.person, "#/protection/stolen");
  await typeSecret(tab, SECRET);
  await breakWalk(tab, point);

  const isStored = CHANGING.indexOf(point) > CHANGING.indexOf("Deposit");
  await tab.visit("#/things");
  await tab.page.reload();
  await tab.unlock(isStored ? NEW_SECRET : SECRET);
  await tab.press("Finish now");
  await typeSecret(tab, isStored ? NEW_SECRET : SECRET);
  await (isStored ? goOn(tab) : beginAgain(tab));

  await owner.expectSafe(isStored ? NEW_SECRET : THIRD_SECRET);
});

test("Move_AndThenTheVaultIsRestoredToBeforeIt_OpensWithTheNewKeyAndStoresAfterOneMoreStep", async () => {
  Object.assign(app.settings, ALL_LEVELS, { levels: ["service", "custodians"] });
  const { backUp, restore } = await ownVault(app, "moved-vault", [APP]);
  const [person, first] = [new Person(), await app.newDevice()];
  await first.visit();
  await first.signIn(person);
  await first.press(/^Acme Vault keeps my key/);
  await first.press("Create my vault");
  await choose(first, "Add files", file("lease.txt", "signed"));
  await first.sees("The file is stored");
  await backUp();
  await first.visit("#/protection/move");
  await chooseLevel(first, "Custodians keep my key");
  await first.chooseSecret(SECRET, "Move my key");
  await first.seesHeading("You have a new key");

  await restore();

  await first.visit("#/things");
  await first.page.reload();
  const second = await app.newDevice();
  await second.visit();
  await second.signIn(person);
  for (const tab of [second, first]) {
    await tab.trySecret(SECRET);
    if (tab === first) {
      await tab.press("Accept older data");
      await tab.page.getByRole("dialog").getByRole("button", { name: "Accept older data" }).click();
    }
    await tab.sees("Your vault is from before your new key");
    await tab.sees("lease.txt");
  }
  await second.inspect("restored-before-new-key");
  await second.press("See the next step");
  await second.sees("Somebody with your former key could have changed them");
  await second.inspect("restored-take-over");
  await second.press("Use my new key for this vault");
  await second.press("Go to my items");
  await choose(second, "Add files", file("more.txt", "new"));
  await second.sees("The file is stored");
  expect(await second.page.getByText("from before your new key").count()).toBe(0);
});

test("Theft_OfASpareKeyWhoseServiceRecordIsClosed_LeadsToAKeyFileThatTheSettingsDoNotOffer", async () => {
  Object.assign(app.settings, ALL_LEVELS, { levels: ["service"], custodians: undefined });
  const owner = await Owner.at("service");
  await (await owner.person.custody({}, ALL_LEVELS.service)).changeSecret("custodian/v1 the service keeps this key", SECRET);
  const tab = await app.newDevice();
  await tab.visit("#/protection/stolen");
  await tab.signIn(owner.person);
  await tab.press("Open my vault");
  await choose(tab, "Use my key file instead", keyFile(owner.root));

  await tab.reauthenticate();
  await tab.sees("The service cannot take a new key");
  await tab.inspect("stolen-service-locked");
  await chooseLevel(tab, "Only I keep my key");
  const root = await saveNewKey(tab);
  await tab.press("Replace my key");
  await tab.seesHeading("The stolen key no longer works");

  await owner.expectReplacedBy(root);
  await tab.press("Lock");
  await choose(tab, "Choose the key file", keyFile(root));
  await tab.sees("Only you keep your key");
});
