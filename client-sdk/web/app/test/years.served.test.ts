// Stage: web-demo
/** Custodians come and go. The settings say who is present, retired or gone, and the same five servers play all of them. */
import { expect, test } from "vitest";
import { CustodianClient, CustodianSet } from "../../sdk/src/entries/custody.js";
import { makeRoot } from "../../sdk/src/entries/new-key.js";
import { VaultClient } from "../../sdk/src/entries/vault.js";
import { NEW_SECRET } from "../../sdk/test/harness/owner.js";
import { Person, SECRET } from "../../sdk/test/harness/person.js";
import { useApp } from "./harness/app.js";
import { addPasskey, Authenticator, unlockWithPasskey } from "./harness/authenticator.js";
import { keyFile } from "./harness/levels.js";
import { NAMED_CUSTODIANS } from "./harness/passkey-owner.js";
import type { Tab } from "./harness/tab.js";
import { choose } from "./harness/items.js";

const app = useApp(NAMED_CUSTODIANS);
const { nodes } = NAMED_CUSTODIANS.custodians;
const [first, second, third, fourth, fifth] = [nodes[0]!, nodes[1]!, nodes[2]!, nodes[3]!, nodes[4]!];

const retired = (node: object) => ({ ...node, retired: true });
const gone = (node: { node_id: string }) => ({ ...retired(node), address: `https://${node.node_id}.invalid` });

/** The operator publishes another list, and the person comes back. */
async function comeBack(tab: Tab, ...list: object[]): Promise<void> {
  app.settings.custodians = { ...NAMED_CUSTODIANS.custodians, nodes: list };
  await tab.page.reload();
}

test("Years_CustodiansAreDownRetireAndClose_ThePersonKeepsTheKeyAndIsToldTheTruth", async () => {
  const [person, tab] = [new Person(), await app.newDevice()];
  const profile = tab.page.context();
  const described = async () => (await person.custody()).describe();
  await Authenticator.of(tab);

  // One custodian is down at the sign-up.
  await profile.route(`${fifth.address}/**`, (route) => route.abort());
  await tab.visit();
  await tab.signIn(person);
  await tab.chooseSecret(SECRET, "Create my vault");
  await addPasskey(tab);
  await tab.openTopic("Who keeps my key");
  await tab.sees("Enough custodians answer to unlock");
  await tab.sees(`(${fifth.region}) did not get a part of your key. For now, you can lose only 1 of the other custodians`);
  await tab.inspect("small-margin");
  expect((await described()).missingAt).toEqual([fifth.node_id]);
  await profile.unrouteAll();

  // A try that too few custodians finish costs an attempt.
  await comeBack(tab, first, second, third, retired(fourth), fifth);
  await tab.press("Use my secret instead");
  await Promise.all([first, second].map(({ address }) => profile.route(`${address}/*/Evaluate`, (route) => route.abort())));
  await tab.trySecret(SECRET);
  await tab.sees("we are asking again");
  await tab.inspect("asking-again");
  await tab.sees("It cost an attempt");
  expect(await tab.control("Unlock").isDisabled()).toBe(true);
  await tab.inspect("cost-an-attempt");
  await profile.unrouteAll();

  // The secret moves the key from the retired custodian to the missing one, and the person does nothing for it.
  await tab.fill("Your secret", "");
  await tab.unlock();
  await tab.sees("Keeps a part");
  expect(await tab.page.getByText("Keeps a part").count()).toBe(4);
  expect(await described()).toMatchObject({ missingAt: [fourth.node_id], leftovers: [], attemptsLeft: 10 });
  expect(await tab.page.getByRole("alert").allInnerTexts()).toEqual([]);

  // A passkey cannot renew, so the app asks.
  await comeBack(tab, first, second, third, fourth, retired(fifth));
  await unlockWithPasskey(tab);
  await tab.sees("Type your secret once");
  await tab.sees("Is leaving");
  await tab.inspect("renewal-due");
  await tab.press("Type it now");
  await tab.sees("You have 10 attempts");
  await tab.sees(`These custodians are new: ${fourth.operator} (${fourth.region})`);
  await tab.control("I forgot my secret").waitFor();
  await tab.inspect("renew");
  await tab.trySecret(SECRET, "Renew the key");
  await tab.sees("Your key is split among 4 custodians");
  await tab.press("Activity");
  await tab.sees("Your key was stored again");
  expect(await tab.page.getByText(/Your key was deleted|Type your secret once/).count()).toBe(0);
  await tab.inspect("activity-after-renewal");

  // The operator drops a name.
  await tab.openTopic("Who keeps my key");
  await comeBack(tab, second, third, fourth, fifth);
  await unlockWithPasskey(tab);
  await tab.sees("This app's list of custodians is out of date");
  await tab.sees("Not on the app's list");

  // Two of the four close overnight.
  await comeBack(tab, gone(first), gone(second), third, fourth, fifth);
  await tab.press("Go on without a passkey");
  await tab.seesHeading("Too many of your custodians have closed");
  await tab.control(/^I have a recovery sheet/).waitFor();
  await tab.inspect("key-lost");
  await tab.press(/^I have none of these/);
  await tab.control("Ask for a new vault").waitFor();
  await tab.inspect("key-lost-begin-again");
  await tab.press("Use a passkey instead");
  await unlockWithPasskey(tab);
  await tab.sees("Custodians have closed, and too few of the others have your key");
  await tab.inspect("key-lost-inside");
  await tab.press("Choose a new secret");
  await tab.chooseSecret(NEW_SECRET, "Save the new secret");
  await tab.sees("Your key is split among 3 custodians");

  await tab.page.reload();
  await tab.press("Use my secret instead");
  await tab.sees("Type the secret of fresh start 1");
  await tab.unlock(NEW_SECRET);
});

test("Years_AThiefHasPlantedARecordAtANewCustodian_TheAppNamesItsOperator", async () => {
  const [person, tab] = [new Person(), await app.newDevice()];
  const setOf = (...list: object[]) => ({ ...NAMED_CUSTODIANS.custodians, threshold: 2, nodes: list });
  app.settings.custodians = setOf(first, second, third);
  await tab.visit();
  await tab.signIn(person);
  await tab.chooseSecret(SECRET, "Create my vault");
  await tab.press("Protection");
  const thief = new CustodianClient(CustodianSet.parse(setOf(fourth, fifth), { trust: "browser" }), (await person.custody()).settings);
  await thief.enroll(makeRoot("custodians"), NEW_SECRET);

  app.settings.custodians = setOf(retired(first), second, third, fourth);
  await tab.page.reload();
  await tab.unlock();

  await tab.sees(`Ask ${fourth.operator} (${fourth.region}) to remove a foreign key`);
  await tab.inspect("foreign-record");
});

test("Years_AllOfThePersonsCustodiansHaveClosed_TheyAreNotNewAndTheKeyFileLeadsToANewSecret", async () => {
  const [person, root, tab] = [new Person(), makeRoot("custodians"), await app.newDevice()];
  await VaultClient.open(root, await person.vaultOptions());
  const former = [1, 2, 3].map((at) => gone({ node_id: `former-${at}`, operator: `Former ${at}`, region: `Isle ${at}` } as never));
  app.settings.custodians = { ...NAMED_CUSTODIANS.custodians, nodes: [...nodes, ...former] };
  app.settings.levels = ["custodians", "own"];
  await tab.visit();
  await tab.signIn(person);
  await tab.sees("your custodians may have closed");
  await tab.inspect("key-maybe-lost");
  await tab.press("I can't get in");
  await tab.seesHeading("No custodian has your key");
  await tab.control(/^I have my key as a file/).waitFor();
  await tab.inspect("key-maybe-lost-ways");
  await tab.press("Back");

  await choose(tab, "Choose the key file", keyFile(root));
  await tab.press("Choose a new secret");
  await choose(tab, "Choose the key file", keyFile(root));
  await tab.chooseSecret(NEW_SECRET, "Save the new secret");

  await tab.sees("Your key is split among 5 custodians");
  expect((await (await person.custody()).recover(NEW_SECRET)).privateKey).toEqual(root);
});
