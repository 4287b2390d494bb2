// Stage: web-demo
import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { type Browser, chromium } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { chooseLevel } from "../../app/test/harness/levels.js";
import { Tab } from "../../app/test/harness/tab.js";
import { CustodianLogKeys } from "../../sdk/src/entries/custody.js";
import { CustodianLogin, OpenIdTokens } from "../../sdk/src/entries/login.js";
import { VaultClient, VaultPlace } from "../../sdk/src/entries/vault.js";
import { launchOptions } from "../../sdk/test/harness/browser.js";
import { SECRET } from "../../sdk/test/harness/person.js";
import { PATIENT } from "../../sdk/test/harness/user.js";
import { type RunningDemo, startDemo } from "./harness/demo.js";

let demo: RunningDemo;
let browser: Browser;

beforeAll(async () => {
  demo = await startDemo();
  browser = await chromium.launch(launchOptions({ port: Number(new URL(demo.app).port) }));
});

afterAll(async () => {
  await browser?.close();
  await demo?.interrupt();
});

async function openOnNewDevice(address: string): Promise<Tab> {
  const page = await browser.newPage({ locale: "en-GB" });
  page.setDefaultTimeout(200_000);
  await page.goto(address);
  return new Tab(page);
}

async function signInAs(tab: Tab, name: string): Promise<void> {
  await tab.press("Sign in");
  await tab.sees("Trial");
  await tab.press(name);
}

/** With the SDK alone, and the settings that the app gets. */
async function openVaultOf(name: string): Promise<VaultClient> {
  const settings = await (await fetch(`${demo.app}/settings.json`)).json();
  const trust = { allowPlainLoopback: true };
  const tokens = new OpenIdTokens(CustodianLogin.parse(settings.login, trust), { redirectUri: `${demo.app}/` });
  const tab = await openOnNewDevice(String(await tokens.beginLogIn()));
  const [answer] = await Promise.all([tab.page.waitForRequest(/\?code=/), tab.press(name)]);
  await tokens.finishLogIn(answer.url());
  const place = tokens.forVault(VaultPlace.parse(settings.vault, trust));
  const logKeys = CustodianLogKeys.parse(settings.log_keys);
  return VaultClient.open(new Uint8Array(randomBytes(32)), { ...place, ...PATIENT, logKeys, allowLocalRequests: true });
}

test("Demo_NewUser_MakesAVaultAndOpensItAgainWithoutTwoCustodians", async () => {
  expect(demo.output.match(/http:\/\/localhost:\S+/g)).toEqual([demo.app, demo.bank, demo.guide, demo.inbox]);
  const phone = await openOnNewDevice(demo.app);
  await signInAs(phone, "Anna Lindqvist");
  await phone.press(/^Acme Vault keeps my key/);
  await phone.press("Create my vault");
  await phone.press("Not now");
  await phone.openTopic("Who keeps my key");
  await phone.press(/^Change who keeps my key/);
  await chooseLevel(phone, "Custodians keep my key");
  await phone.chooseSecret(SECRET, "Move my key");
  await phone.seesHeading("You have a new key");

  const guide = await openOnNewDevice(demo.guide);
  await guide.press("Stop: Alder Trust");
  await guide.sees("Running: 4 of 5");
  await guide.press("Stop: Birch & Sons");
  await guide.sees("Running: 3 of 5");
  const laptop = await openOnNewDevice(demo.app);
  await signInAs(laptop, "Anna Lindqvist");
  await laptop.unlock();

  await demo.custodian("start", demo.custodians[0]!);
  await demo.custodian("start", demo.custodians[1]!);
  await guide.page.reload();
  await guide.sees("Running: 5 of 5");
});

test("Demo_LinkOfTheBank_ReachesTheAppAndItsAnswerOpensAnAccount", async () => {
  const tab = await openOnNewDevice(demo.bank);
  await tab.press("Begin");
  const link = (await tab.control("Open my app").getAttribute("href"))!;
  await tab.press("Open my app");
  await tab.sees("A request is waiting");

  const vault = await openVaultOf("Ben Okafor");
  const passport = new Uint8Array(randomBytes(20 << 20));
  passport.set(Buffer.from("%PDF-"));
  const items = [];
  for (const [name, content] of Object.entries({ name: "Ben Okafor", birthdate: "1990-04-17", passport, address: "1 Mill Lane" })) {
    items.push(await vault.put(content, { name }));
  }
  const request = await vault.requests.open(link);
  const { returnAddress, shares } = await vault.requests.answer(request, items, request.warnings);
  expect(shares.map(({ isHybrid }) => isHybrid)).toEqual([true, true, true, true]);
  await tab.page.goto(returnAddress!);

  await tab.sees("Your account is open");
  const { data } = await vault.get(items[2]!.id);
  expect(Buffer.from(await data.arrayBuffer()).equals(passport)).toBe(true);
  expect((await vault.history()).isSigned).toBe(true);
});

test("Demo_PortOfAnotherDemo_IsNamed", async () => {
  const { port } = new URL(demo.app);

  await expect(startDemo({}, "--port", port)).rejects.toThrow(new RegExp(`status 1:.*port ${port} is in use`, "s"));
});

test("Demo_CtrlC_LeavesNoProcessAndNoFile", async () => {
  expect(await demo.interrupt()).toBe(130);

  expect(() => process.kill(-demo.group, 0)).toThrow("ESRCH");
  expect(existsSync(demo.folder)).toBe(false);
});
