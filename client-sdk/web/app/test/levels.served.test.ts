// Stage: web-moves
import { expect, test } from "vitest";
import { VaultFolders } from "../../sdk/src/entries/folders.js";
import { makeRoot } from "../../sdk/src/entries/new-key.js";
import { VaultClient } from "../../sdk/src/entries/vault.js";
import { Owner } from "../../sdk/test/harness/owner.js";
import { Person, SECRET } from "../../sdk/test/harness/person.js";
import { useApp } from "./harness/app.js";
import { ALL_LEVELS, chooseLevel, DEMO_CUSTODIANS, enterAs, finishMove, keyFile, saveNewKey, SERVICE_LINE } from "./harness/levels.js";
import { dieAt, SETTLE } from "./harness/theft.js";
import { choose, downloaded, file, open } from "./harness/items.js";

const app = useApp({ ...ALL_LEVELS, ...DEMO_CUSTODIANS });

test("OwnKey_OnlyAfterItsFileCameBack_BeginsAVaultThatAnEditedCopyOpens", async () => {
  const [person, tab] = [new Person(), await app.newDevice()];
  await tab.visit();
  await tab.signIn(person);
  await tab.seesHeading("Who should keep your key?");
  await tab.inspect("levels");
  expect(await tab.page.getByRole("button", { name: /Recommended/ }).innerText()).toMatch(/^Custodians keep my key/);
  expect(await tab.page.locator("main").innerText()).not.toMatch(/thief|conspire/);
  await tab.page.getByText("Risks").click();
  await tab.sees("A thief of your sign-in can block the secret");
  await tab.inspect("levels-details");
  await tab.press(/^Only I keep my key/);
  const { content } = await downloaded(tab, "Download my key");
  await choose(tab, "Choose the key file", keyFile(makeRoot("own")));
  await tab.sees("That is not the new key file");
  await tab.inspect("own-first-time");
  expect((await VaultClient.describe(await person.vaultOptions())).hasAccount).toBe(false);
  await choose(tab, "Choose the key file", keyFile(content));
  await tab.sees("Only you keep your key");

  await tab.press("Lock");
  await tab.seesHeading("Unlock your vault");
  await choose(
    tab,
    "Choose the key file",
    file("key.txt", Buffer.from(`\uFEFF${String(content).replaceAll("\n", "\r\n")}\r\n`, "utf16le")),
  );
  await tab.sees("Only you keep your key");
  expect([await (await person.custody()).describe(), await (await person.service()).describe()]).toMatchObject([
    { record: undefined },
    { record: undefined },
  ]);
});

test("Move_BrokenOffAfterTheDeposit_AsksANewBrowserForTheSecretAndNeverOffersTheService", async () => {
  const mover = await Owner.at("service");
  const first = await enterAs(mover, await app.newDevice(), "#/protection/move");
  await first.sees(SERVICE_LINE);
  await chooseLevel(first, "Custodians keep my key");
  await dieAt(first, SETTLE);
  await first.chooseSecret(SECRET, "Move my key");
  await first.seesHeading("Your key is not fully replaced yet");
  await first.inspect("move-broken");

  const second = await (await app.newDevice()).enter(mover.person);
  await finishMove(second);
  await mover.expectReplacedBy((await (await mover.person.custody()).recover(SECRET)).privateKey);
  const service = await mover.person.service();
  expect((await service.describe()).record).toBeUndefined();

  // The operator brings the record back.
  await service.enroll(mover.root);
  const third = await app.newDevice();
  await third.visit();
  await third.signIn(mover.person);
  await third.seesHeading("Unlock your vault");
  await third.press("I can't get in");
  await third.page.locator("[aria-busy=false]").getByText("I have my key as a file").waitFor();
  expect(await third.page.getByText(/I was moving|Open my vault/).count()).toBe(0);
});

test("Browser_ThatSawTheMoveToAKeyFile_IgnoresARecordThatTheServiceBringsBack", async () => {
  const mover = await Owner.at("service");
  const vault = await mover.open();
  await (await VaultFolders.open(vault)).edit([{ kind: "move", items: [vault.list()[0]!.id], to: "Personal" }]);
  const tab = await enterAs(mover, await app.newDevice(), "#/protection/key");
  await tab.press(/^Change who keeps my key/);
  await tab.press(/^Only I keep my key/);
  await tab.sees("Acme Vault could have copied what you have stored until now");
  await tab.inspect("move-beforehand");
  await tab.press("Continue");
  const root = await saveNewKey(tab);
  await tab.press("Replace my key");
  await tab.seesHeading("You have a new key");
  await tab.sees("One printed page gets you back in");
  expect(await tab.page.getByText(/(Sheets|Passkeys) from before/).count()).toBe(0);
  await tab.inspect("move-done");
  await mover.expectReplacedBy(root);
  await tab.press("My items");
  await open(tab, "Personal");
  await tab.sees("Date of birth");

  await (await mover.person.service()).enroll(mover.root);
  await tab.press("Lock");
  await tab.sees("Your key file opens it");
  await tab.inspect("own-unlock");
});
