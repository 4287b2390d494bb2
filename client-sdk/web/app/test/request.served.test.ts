// Stage: web-rest
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { VaultFolders } from "../../sdk/src/entries/folders.js";
import type { Request } from "../../sdk/src/vault/formats/request.js";
import { Person, SECRET } from "../../sdk/test/harness/person.js";
import { opened } from "../../sdk/test/vault/opened.js";
import { contactFileBy, linkBy, tomorrow, WORDS } from "../../sdk/test/vault/people.js";
import { useApp } from "./harness/app.js";
import { isCall } from "./harness/calls.js";
import { STAFF_PASSWORD, startBank } from "./harness/bank.js";
import type { Tab } from "./harness/tab.js";

const app = useApp();

const PASSPORT = { name: "scan.pdf", mimeType: "application/pdf", buffer: Buffer.from("%PDF-1.7 the passport of Anna") };

const question = ({ page }: Tab, name: string | RegExp) => page.getByRole("group", { name, exact: true });

/** A business whose website serves the contact file of `owner`, or is down. */
async function startShop() {
  const shop = { owner: await opened(), isDown: false };
  const site = createServer(async (request, response) => {
    return shop.isDown ? request.destroy() : response.setHeader("Access-Control-Allow-Origin", "*").end(await contactFileBy(shop.owner));
  });
  await once(site.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void site.close());
  const domain = `localhost:${(site.address() as AddressInfo).port}`;
  const link = async (fields: Partial<Request> = {}, signer = shop.owner) =>
    new URL(await linkBy(signer, { domain, return: undefined, ...fields })).hash;
  return Object.assign(shop, { domain, link });
}

test("BankLink_OfSomebodyWithoutAnAccount_OpensOneThereUntilTheyWithdraw", async () => {
  const [bank, tab] = await Promise.all([startBank(), app.newDevice()]);
  onTestFinished(bank.stop);
  const person = new Person("anna");
  await tab.page.goto(bank.address);
  await tab.press("Begin");
  await tab.press("Open my app");
  await tab.signIn(person);
  await tab.chooseSecret(SECRET, "Create my vault");

  await tab.seesHeading(`${bank.domain} asks for your details`);
  await tab.sees("to open an account");
  await tab.sees(`${bank.domain} can read this for 30 days`);
  await question(tab, "Name").getByRole("textbox").fill(" Anna Lindqvist ");
  await question(tab, "Date of birth").locator("input").fill("1990-04-17");
  await question(tab, "Address").getByRole("textbox").fill("1 Mill Lane\nLeeds");
  await tab.press("Agree and share");
  await question(tab, "Passport").getByText("This still needs an answer").waitFor();
  await tab.inspect("request-new");
  await question(tab, "Passport").locator("input[type=file]").setInputFiles(PASSPORT);
  await tab.press("Agree and share");
  await tab.seesHeading("Your answer is shared");
  // Each look at a page counts as the person's touch. After a touch, the form that the bank's script sends adds a step to the history.
  const codeSent = tab.page.waitForRequest((request) => request.isNavigationRequest() && request.method() === "POST");
  await Promise.all([codeSent, tab.press(/^Continue at/)]);
  await tab.seesHeading("Welcome, Anna Lindqvist");

  const staff = await app.beside(tab);
  await staff.page.goto(`${bank.address}/staff`);
  await staff.fill("Password", STAFF_PASSWORD);
  await staff.press("Sign in");
  await staff.press(/Anna Lindqvist/);
  await staff.sees("1990-04-17");
  await staff.sees("1 Mill Lane, Leeds");
  const file = await staff.control("Download the file").getAttribute("href");
  const readPassport = async () => (await staff.page.request.get(bank.address + file)).text();
  expect(await readPassport()).toBe(PASSPORT.buffer.toString());

  // The back button leads to the answer that was given.
  await tab.page.goBack();
  await tab.trySecret(SECRET);
  await tab.seesHeading("You have answered this request");
  await tab.inspect("request-answered");
  const vault = await person.recover();
  expect(vault.list().map(({ card }) => card.name)).toEqual(["Address", "Date of birth", "Name", "Passport"]);
  expect(await vault.requests.answers()).toMatchObject([{ returnAddress: await tab.control(/^Continue at/).getAttribute("href") }]);

  await tab.press("See what I share");
  await tab.press("Stop sharing");
  await tab.press("Stop sharing");
  await tab.sees("You share nothing right now");
  expect(await readPassport()).not.toContain("the passport of Anna");
  await staff.page.reload();
  expect(await staff.page.getByText("The bank may no longer read this").count()).toBe(4);
  await tab.page.goBack();
  await tab.sees("You have stopped sharing it since");
});

test("Request_ConnectionBreaksWithinALargeFile_StoresItOnce", async () => {
  const person = new Person();
  const [shop, vault, tab] = await Promise.all([startShop(), person.settleIn(), app.newDevice()]);
  await tab.enter(person);
  await tab.visit(await shop.link({ items: [{ kind: "passport" }] }));
  await question(tab, "Passport")
    .locator("input[type=file]")
    .setInputFiles({ ...PASSPORT, buffer: Buffer.alloc(2 * 1024 * 1024) });
  await tab.page.context().route("**/Upload", (route) => route.abort());
  await tab.press("Agree and share");
  await tab.sees("Your vault does not answer");
  await tab.page.context().unrouteAll();

  await tab.press("Agree and share");

  await tab.seesHeading("Your answer is shared");
  // An encrypted copy that stayed on the device would be sent later, as a second item.
  const waiting = await tab.page.evaluate(async () => {
    const names = [];
    for await (const folder of (await navigator.storage.getDirectory()).values()) {
      for await (const name of (folder as FileSystemDirectoryHandle).keys()) {
        names.push(name);
      }
    }
    return names;
  });
  await vault.refresh();
  expect([waiting, vault.list().map(({ card }) => card.name)]).toEqual([[], ["Passport"]]);
});

test("Request_BadLinksHostileTextsAndALostReply_ShareOnlyWhatWasAgreedAndOnce", async () => {
  const person = new Person();
  const [shop, stranger, vault, tab] = await Promise.all([startShop(), opened(), person.settleIn(), app.newDevice()]);
  const type = "text/plain; charset=utf-8";
  const name = await vault.put("Alex Doe", { name: "Full name", type });
  const office = await vault.put("2 Dock Road", { name: "Office", type });
  await vault.put("1 Mill Lane", { name: "Anschrift", type });
  await vault.put("alex@mail.example", { name: "Email", type });
  await tab.enter(person);

  const good = await shop.link();
  const [, , otherSignature] = (await shop.link()).split(".");
  for (const [link, words] of [
    [good.slice(0, -20), "This link is damaged"],
    [await shop.link({ time: 1, expires: 2 }), "This request has expired"],
    [good.replace(/[^.]*$/, otherSignature!), "This link is damaged"],
    [await shop.link({ vault: "another" }), "This link is for another service"],
    [await shop.link({}, stranger), "This request may be forged"],
  ] as const) {
    await tab.visit(link);
    await tab.sees(words);
    expect(await tab.page.getByRole("main").innerText()).not.toMatch(/localhost|Try again|Agree/);
  }
  shop.isDown = true;
  await tab.visit(good);
  await tab.sees("website does not answer");
  await tab.inspect("request-refused");
  shop.isDown = false;
  await tab.press("Try again");
  await tab.press("Decline");
  await tab.seesHeading("My items");

  const markup = `<img src=x onerror="document.title='broken'">`;
  const hostile = await shop.link({
    items: [
      { kind: "name" },
      { kind: "address" },
      { kind: "email", optional: true },
      { kind: markup, optional: true },
      { kind: "constructor", optional: true },
    ],
    terms: {
      v: 1,
      purpose: markup,
      controller: `\u2069\u202eknaB ${"W".repeat(150)}`,
      withdraw: "javascript:alert(1)",
      language: "en",
      text: `Hello${"\n".repeat(300)}<b>you</b>`,
    },
  });
  // The newest item with a fitting name would be proposed, if it were not in the trash.
  const former = await vault.put("9 Former Street", { name: "Address" });
  await (await VaultFolders.open(vault)).edit([{ kind: "trash", items: [former.id] }]);
  await tab.visit(hostile);
  await tab.sees("Alex Doe");
  await tab.sees("1 Mill Lane");
  expect(await tab.page.locator("blockquote").innerText()).toMatch(/^Hello\n\n<b>you<\/b>\s+What for\s+<img src=x.*Responsible\s+knaB W/s);
  expect(await tab.page.locator("main :is(img, b, a)").count()).toBe(0);
  await question(tab, "Address").getByRole("button", { name: "Change" }).click();
  await tab.press("From my items");
  await tab.fill("Search my items", "OFF");
  await tab.seesNoMore(/^Email$/);
  await tab.inspect("request-picker");
  await tab.press(/^Office/);
  await tab.sees("2 Dock Road");
  await question(tab, markup).getByRole("checkbox").check();
  await question(tab, markup).getByRole("textbox").fill("blue");
  await tab.inspect("request-hostile");

  // The vault takes the second change, which is the answer. Its reply is lost, and so is every later call.
  let changes = 0;
  await tab.page.context().route("**/custodian.vault.v1.Vault/*", async (route) => {
    if (changes === 2) {
      return route.abort();
    }
    if (isCall(route.request(), "Change") && ++changes === 2) {
      await route.fetch();
      return route.abort();
    }
    return route.continue();
  });
  await tab.press("Agree and share");
  await tab.sees("Your vault does not answer");
  await tab.page.context().unrouteAll();
  await tab.press("Agree and share");
  await tab.sees("Give the code to nobody else");
  await vault.refresh();
  const answers = await vault.requests.answers();
  const added = vault.list().filter(({ card }) => card.name.startsWith("<img"));
  expect(answers.map(({ shares }) => shares.map(({ attribute }) => attribute))).toEqual([[name, office, ...added].map(({ id }) => id)]);
  expect((await tab.page.getByRole("region", { name: "Your code" }).innerText()).replaceAll(" ", "")).toContain(answers[0]!.code);

  await tab.seesHeading("Your answer is shared");
  await tab.page.reload();
  await tab.trySecret(SECRET);
  await tab.press("Answer again");
  await tab.press("Agree and share");
  await tab.sees("Confirm this, or decline");
  await tab.page.getByLabel("I want to answer a second time").check();
  await tab.page.getByLabel("Stop sharing my earlier answer").uncheck();
  // This time only the replies to changes are lost, so the app finds the answer by itself.
  await tab.page.context().route("**/custodian.vault.v1.Vault/Change", (route) => route.fetch().then(() => route.abort()));
  await tab.press("Agree and share");
  await tab.seesHeading("Your answer is shared");
  await tab.inspect("request-code");

  // Somebody else has the website now.
  shop.owner = stranger;
  await tab.visit(await shop.link());
  await tab.sees("another key than last time");
  await tab.press("Agree and share");
  await tab.sees("Confirm this, or decline");
  await tab.inspect("request-warning");
  await vault.refresh();
  expect(await vault.requests.answers()).toHaveLength(2);
  expect((await vault.shares.list()).filter(({ withdrawn }) => withdrawn)).toEqual([]);
});

test("Request_OfABusinessWhoseHybridKeyIsGone_AsksFirst", async () => {
  const [shop, person] = [await startShop(), new Person("anna")];
  const [anna] = await Promise.all([person.settleIn(), shop.owner.vault.hybridKey.publish()]);
  const reader = await anna.contacts.add(shop.domain, await shop.owner.vault.contacts.invitation());
  await anna.shares.share(await anna.put("1 Mill Lane", { name: "Address" }), reader, WORDS, tomorrow());
  await shop.owner.vault.hybridKey.remove();
  const tab = await app.newDevice();
  await tab.visit(await shop.link({ items: [{ kind: "address" }] }));
  await tab.signIn(person);
  await tab.trySecret(SECRET);

  await tab.press("Agree and share");

  await tab.sees("no longer available for this reader");
  await tab.inspect("request-downgrade");
  await tab.page.getByLabel("Share with standard encryption this time").check();
  await tab.press("Agree and share");
  await tab.seesNoMore("no longer available for this reader");
  await anna.refresh();
  expect(await anna.requests.answers()).toMatchObject([{ shares: [{ isHybrid: false }] }]);
});
