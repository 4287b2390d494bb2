// Stage: web-entrance
/** The screens for email alerts. The servers are real, but a script answers their calls of notices. The demo's story has real mail. */
import { expect, test } from "vitest";
import { NEW_SECRET } from "../../sdk/test/harness/owner.js";
import { Person, SECRET } from "../../sdk/test/harness/person.js";
import { refusal } from "../../sdk/test/harness/scripted-notices.js";
import { realm } from "../../sdk/test/harness/user.js";
import { useApp } from "./harness/app.js";
import { ALL_LEVELS, chooseLevel, keyFile, saveNewKey } from "./harness/levels.js";
import { scriptMail } from "./harness/mail.js";
import type { Tab } from "./harness/tab.js";
import { typeSecret } from "./harness/theft.js";
import { choose } from "./harness/items.js";

const [ANNA, THIEF] = ["anna@example.com", "a.very.long.address.that.nobody.knows@somewhere-else.example"];

const OPERATORS = ["Alder", "Birch", "Cedar", "Dogwood", "Elm"];

const app = useApp({ custodians: { ...realm.set, nodes: realm.set.nodes.map((node, at) => ({ ...node, operator: OPERATORS[at] })) } });

/** A browser for which all servers send mail. */
async function setUp() {
  const tab = await app.newDevice();
  const scripted = await scriptMail(tab);
  const [nodes, vault] = [realm.set.nodes.map(({ address }) => scripted.at(address)), scripted.at(realm.vault.address)];
  return { tab, nodes, vault, all: [...nodes, vault] };
}

async function arrive(tab: Tab): Promise<void> {
  await tab.visit();
  await tab.signIn(new Person());
}

async function giveAddress(tab: Tab, address: string): Promise<void> {
  await tab.fill("Email address", address);
  await tab.press("Save the address");
}

test("FirstUse_ATypoAndThenServersThatFail_NamesThemRepeatsAndLeadsOn", async () => {
  const { tab, nodes, vault, all } = await setUp();
  await arrive(tab);
  await tab.chooseSecret(SECRET, "Create my vault");
  await giveAddress(tab, "anna@example");
  await tab.sees("Type one address");
  await tab.inspect("email-mistake");

  nodes[1]!.isDown = nodes[2]!.isDown = true;
  vault.onSet = () => {
    throw refusal("DELAYED");
  };
  await giveAddress(tab, " Anna@Example.com ");
  await tab.sees("Birch and Cedar: No answer");
  await tab.sees("Vault server: This address was added too often today");
  await tab.inspect("email-failed");
  nodes[1]!.isDown = nodes[2]!.isDown = false;
  vault.onSet = undefined;
  await tab.press("Try again");

  await tab.seesHeading("My items");
  expect(all.map(({ present }) => present)).toEqual(Array(6).fill([ANNA]));
  await tab.openTopic("Email alerts");
  await tab.press("Send me a test email");
  await tab.sees("6 servers send you a test email");
  await tab.inspect("email-first-test");
});

test("FirstUse_NoServerAnswersOrOneHangs_LeadsIn", async () => {
  app.settings = { ...app.settings, ...ALL_LEVELS };
  const [down, hanging] = [await setUp(), await setUp()];
  down.all.forEach((server) => (server.isDown = true));
  await hanging.tab.page.context().route(`${realm.vault.address}/**/GetNotices`, () => undefined);
  for (const { tab } of [down, hanging]) {
    await arrive(tab);
    await tab.press(/^Acme Vault keeps my key/);
    await tab.press("Create my vault");
  }

  await down.tab.seesHeading("My items");
  await hanging.tab.press("Continue");
  await hanging.tab.seesHeading("My items");
});

test("FirstUse_WithAKeyFile_GivesTheAddressOnlyToTheVault", async () => {
  app.settings.levels = ["own"];
  const { tab, all } = await setUp();
  await arrive(tab);
  await saveNewKey(tab);
  await giveAddress(tab, ANNA);
  await tab.openTopic("Email alerts");
  await tab.sees("Servers that send warnings: 1 of 1");

  expect(all.map(({ present }) => present)).toEqual([[], [], [], [], [], [ANNA]]);
});

test("FirstUse_WithoutAVaultAndWithAnAddressFromBefore_ShowsItAndOffersItBehindTheSecret", async () => {
  delete app.settings.vault;
  const { tab, nodes } = await setUp();
  nodes.forEach((node) => node.store([THIEF]));
  await arrive(tab);
  await choose(tab, "Choose the key file", keyFile(new Uint8Array(40).fill(7)));
  await tab.chooseSecret(SECRET, "Keep my key");
  await tab.sees("Your sign-in has addresses from before");
  await tab.sees(THIEF);
  await tab.press("Continue");

  await tab.press("Email alerts");
  await tab.press("Add an address");
  await giveAddress(tab, ANNA);
  await tab.sees("The address is saved");
  await tab.sees("You can have two addresses");
  await tab.inspect("email-key-only");
  await tab.press("Back");
  await tab.seesHeading("Your key is here");
});

test("Move_FromTheServiceToCustodians_PointsToTheAddressThatTheyLack", async () => {
  app.settings = { ...app.settings, ...ALL_LEVELS };
  const { tab, all } = await setUp();
  await arrive(tab);
  await tab.press(/^Acme Vault keeps my key/);
  await tab.press("Create my vault");
  await giveAddress(tab, ANNA);
  await tab.openTopic("Email alerts");
  await tab.sees("Servers that send warnings: 4 of 4");
  await tab.openTopic("Who keeps my key");
  await tab.press(/^Change who keeps my key/);
  await chooseLevel(tab, "Custodians keep my key");
  await tab.chooseSecret(SECRET, "Move my key");

  await tab.press(/^To do: Get warnings by email/);
  await tab.sees("It is missing at: Dogwood and Elm");
  await tab.press(`It is mine: add it everywhere: ${ANNA}`);
  await tab.sees("Servers that send warnings: 6 of 6");
  expect(all.map(({ present }) => present)).toEqual(Array(6).fill([ANNA]));
  await tab.visit("#/protection");
  await tab.control(`Email alerts ${ANNA}`).waitFor();
});

test("TestMail_ServersOfEveryKind_NamesThoseThatWriteAndWhyTheOthersDoNot", async () => {
  const [person, { tab, nodes, all }] = [new Person(), await setUp()];
  await person.settleIn();
  all.forEach((server) => server.store([ANNA]));
  nodes[1]!.onTest = () => {
    throw refusal("DELAYED");
  };
  nodes[3]!.isDown = true;
  await tab.enter(person, "#/protection/email");

  await tab.press("Send me a test email");

  await tab.sees("4 servers send you a test email");
  await tab.sees(/Expect emails from: Alder, Cedar, Elm,? and Vault server/);
  await tab.sees("Birch: A test email was sent in the last 24 hours");
  await tab.inspect("email-test");
  expect(all.map(({ testMails }) => testMails)).toEqual([1, 0, 1, 0, 1, 1]);
});

test("Theft_TheThiefHasPutHisAddressInPlaceOfTheOwners_TheOwnerSeesAndCorrectsThat", async () => {
  const [person, { tab, nodes, all }] = [new Person(), await setUp()];
  await person.settleIn();
  all.forEach((server) => server.store([ANNA]));
  all.forEach((server) => server.store([]));
  nodes[0]!.store([THIEF]);
  await tab.enter(person, "#/protection/stolen");
  await typeSecret(tab, SECRET);
  await tab.chooseSecret(NEW_SECRET, "Replace my key");
  await tab.sees("Somebody may have changed your addresses");
  await tab.inspect("email-after-theft");

  await tab.press("Check my addresses");
  await tab.sees("Only 1 of 6 servers has this address");
  await tab.sees("Removed. It gets warnings until 1 March 2031");
  await tab.inspect("email-thief");
  await tab.press(`Add again: ${ANNA}`);
  await tab.sees("Servers that send warnings: 6 of 6");
  await tab.press(`Remove: ${THIEF}`);
  await tab.sees("for 30 more days");
  await tab.inspect("email-remove");
  await tab.press("Remove");
  await tab.sees("The address is removed");

  expect(all.map(({ present }) => present)).toEqual(Array(6).fill([ANNA]));
  expect(all.filter(({ asked }) => asked.flat().includes(THIEF))).toEqual([nodes[0]]);
});

test("Unlock_CustodiansLackTheAddress_AsksWithItFilledInAndNotAgainAfterANo", async () => {
  const { tab, nodes, all } = await setUp();
  const person = new Person();
  await person.settleIn();
  all.filter((server) => server !== nodes[4]).forEach((server) => server.store([ANNA]));
  await tab.enter(person);
  await tab.sees(`They have no email address of yours: Elm. Shall they write to ${ANNA}?`);
  await tab.inspect("email-new-custodian");

  await tab.press("Yes, warn me there");
  await tab.seesNoMore("Some custodians cannot warn you");
  expect(nodes[4]!.present).toEqual([ANNA]);

  nodes[3]!.store([]);
  await tab.page.reload();
  await tab.unlock();
  await tab.press("Do not ask again");
  await tab.seesNoMore("Some custodians cannot warn you");
  expect(nodes[3]!.present).toEqual([]);
});
