// Stage: web-rest
import { expect, test } from "vitest";
import { makeRoot } from "../../sdk/src/entries/new-key.js";
import { VaultClient } from "../../sdk/src/entries/vault.js";
import { Person } from "../../sdk/test/harness/person.js";
import { opened } from "../../sdk/test/vault/opened.js";
import { contactFileBy, linkBy } from "../../sdk/test/vault/people.js";
import { useApp } from "./harness/app.js";

const app = useApp();

test("Shared_AnAnswerToABusiness_IsOneEntryWhoseReceiptWarnsOfTheCode", async () => {
  const [person, root] = [new Person("anna"), makeRoot("custodians")];
  const [bank] = await Promise.all([opened(), person.settleIn(root)]);
  const fetchContactFile = async () => ({ status: 200, body: await contactFileBy(bank) });
  const anna = await VaultClient.open(root, { ...(await person.vaultOptions()), fetchContactFile });
  const items = [await anna.put("Anna Example", { name: "Full name" }), null, await anna.put("1 Mill Lane", { name: "Address" })];
  await anna.requests.answer(await anna.requests.open(await linkBy(bank)), items, []);

  const tab = await (await app.newDevice()).enter(person, "#/shared");
  await tab.seesHeading("bank.example");
  await tab.sees("Not read");
  await tab.inspect("shared-business");
  expect(await tab.page.getByRole("main").locator("li strong").allTextContents()).toEqual(["Full name", "Address"]);
  await tab.press("Receipt for Full name");
  await tab.sees("contains your code");
  await tab.sees(/custody vault receipt verify receipt-\S+\.json --keys vault-keys\.json/);
  await tab.inspect("receipt");
  await tab.press("Close");
  await tab.press("Stop sharing");
  await tab.press("Stop sharing");
  await tab.sees("You share nothing right now");
  await anna.refresh();
  expect((await anna.shares.list()).map(({ withdrawn }) => withdrawn)).toEqual([expect.any(Date), expect.any(Date)]);
});
