// Stage: web-entrance
import { expect, test } from "vitest";
import { makeRoot } from "../../sdk/src/entries/new-key.js";
import { VaultClient } from "../../sdk/src/entries/vault.js";
import { Line } from "../../sdk/test/harness/line.js";
import { Person, SECRET } from "../../sdk/test/harness/person.js";
import { realm } from "../../sdk/test/harness/user.js";
import { useApp } from "./harness/app.js";
import { isCall } from "./harness/calls.js";
import { choose, file } from "./harness/items.js";
import type { Tab } from "./harness/tab.js";

const app = useApp();

async function passThrough({ page }: Tab, calls: RegExp, line: Line): Promise<void> {
  await page.context().route(calls, async (route) => {
    const request = route.request();
    if (!isCall(request)) {
      return route.fallback();
    }
    const response = await line.fetch(request.url(), { method: "POST", headers: request.headers(), body: request.postDataBuffer() });
    await route.fulfill({ headers: Object.fromEntries(response.headers), body: Buffer.from(await response.arrayBuffer()) });
  });
}

test("Unlock_TwoNodesHaveDied_GivesAFreshProfileEverythingBack", async () => {
  const person = new Person();
  await (await person.settleIn()).put("C01X00T47", { name: "Passport number" });
  const tab = await app.newDevice();
  for (const { address } of realm.set.nodes.slice(3)) {
    await tab.page.context().route(`${address}/**`, (route) => route.abort("connectionrefused"));
  }

  await tab.enter(person);
  await tab.page.getByText("Passport number").click();
  await tab.sees("C01X00T47");

  await tab.press("Activity");
  await tab.sees("Not all of this is verified");
  await tab.sees("3 of 5 custodians");
  await tab.sees("No answer came from node-4 and node-5");
});

test("Unlock_WrongSecrets_ShowsAttemptsAndTheWaitAlsoOnAnotherDevice", async () => {
  const person = new Person();
  await person.settleIn();
  const tab = await app.newDevice();
  await tab.visit();
  await tab.signIn(person);

  await tab.trySecret(SECRET.toUpperCase());
  await tab.sees("Is Caps Lock on?");
  await tab.sees("9 of 10 attempts left");
  await tab.page.keyboard.press("Enter");
  await tab.page.keyboard.type("again");
  expect(await tab.page.getByLabel("Your secret", { exact: true }).inputValue()).toBe("again");
  await tab.page.reload();
  await tab.sees("9 of 10 attempts left");
  expect(await tab.page.getByText("another device").count()).toBe(0);

  // The page's clock stands still, so the wait is there however slow the machine is.
  await tab.page.clock.setFixedTime(Date.now());
  for (const left of [8, 7]) {
    await tab.trySecret(`wrong ${left}`);
    await tab.sees(`${left} of 10 attempts left`);
  }
  await tab.sees("Please wait before the next attempt");
  await tab.fill("Your secret", SECRET);
  expect(await tab.control("Unlock").isDisabled()).toBe(true);
  await tab.inspect("wait");

  const other = await app.newDevice();
  await other.visit();
  await other.signIn(person);
  await other.sees("Somebody has used 3 attempts");
});

test("Unlock_AnotherDeviceChangesTheSecretWhileSheTypes_OpensAtTheFirstAttempt", async () => {
  const person = new Person();
  await person.settleIn();
  const custody = await person.custody();
  const tab = await app.newDevice();
  await tab.visit();
  await tab.signIn(person);
  await tab.sees("You have 10 attempts");
  await expect(custody.recover("typed on another device")).rejects.toThrow("wrong");

  await tab.fill("Your secret", "another secret of hers");
  await tab.sees("9 of 10 attempts left");
  await custody.changeSecret(SECRET, "another secret of hers");
  const attempts: string[] = [];
  tab.page.context().on("request", (request) => isCall(request, "Evaluate") && attempts.push(request.url()));
  await tab.press("Unlock");

  await tab.page.getByRole("button", { name: "Add files" }).waitFor();
  expect(attempts).toHaveLength(realm.set.nodes.length);
});

test("Unlock_ANodeLiesAndAStrangerWasBusy_OpensAndSaysSo", async () => {
  const person = new Person();
  const vault = await person.settleIn();
  await vault.put("1990-04-17", { name: "<b>Birthday</b>" });
  await expect((await person.custody()).recover("a stranger's guess")).rejects.toThrow("wrong");
  await VaultClient.reset(await person.vaultOptions());
  const tab = await app.newDevice();
  await passThrough(
    tab,
    /\/Evaluate$/,
    new Line().lie(["node-2"], "Evaluate", ({ maskedShare }) => (maskedShare[0] ^= 1)),
  );

  await tab.enter(person);
  await tab.sees("Wrong answers came from node-2");
  await tab.sees("Somebody tried a secret without success");
  await tab.press("Understood");
  await tab.sees("Somebody has asked to reset your vault");
  await tab.inspect("banners");
  await tab.press("Cancel the reset");
  await tab.seesNoMore("Somebody has asked to reset your vault");
  expect((await VaultClient.describe(await person.vaultOptions())).resetTime).toBeUndefined();

  await tab.press("See when");
  await tab.press("That was me");
  // A log shows an event only after its next checkpoint.
  do {
    await tab.press("Refresh");
    await tab.page.getByText("This list is genuine", { exact: true }).waitFor();
  } while ((await tab.page.getByText(/The reset was cancelled|Unlocked with your secret/).count()) < 2);
  await tab.sees("You stored <b>Birthday</b>");
  expect(await tab.page.getByRole("listitem").filter({ hasText: "tried without success" }).innerText()).toContain("another device");
  await tab.inspect("activity");
});

test("OpenVault_IdleOfflineAndSignedOutInAnotherTab_LocksAndCostsNoAttempt", async () => {
  const person = new Person();
  await person.settleIn();
  const tab = await (await app.newDevice()).enter(person, "#/activity");
  await tab.sees("All your custodians confirm this list");

  // A closed laptop: the clock moves, and no timer runs.
  await tab.moveClock(16);
  await tab.seesHeading("Unlock your vault");
  await tab.moveClock(-16);

  await tab.page.context().route(/^https:/, (route) => route.abort());
  await tab.trySecret(SECRET);
  await tab.sees("Too few custodians answer");
  await tab.page.context().unrouteAll();
  expect((await (await person.custody()).describe()).attemptsLeft).toBe(10);
  await tab.press("Unlock");
  await tab.seesHeading("Activity");

  const second = await app.beside(tab);
  await second.visit();
  await second.press("Sign out");
  await tab.sees("New here?");
  await second.sees("On a shared computer, also sign out at");
  await tab.press("Sign in");
  await tab.page.locator("input[name=password]").waitFor();
});

test("Unlock_TheConfirmOfTheLastAttemptIsLost_KeepsTheKeyUntilTheCustodiansHaveItAgain", async () => {
  const [person, root] = [new Person(), makeRoot("custodians")];
  const custody = await person.custody({ maxAttempts: 2 });
  await custody.enroll(root, SECRET);
  await VaultClient.open(root, await person.vaultOptions());
  const tab = await app.newDevice();
  await tab.visit();
  await tab.signIn(person);
  await tab.sees("You have 2 attempts");
  await expect(custody.recover("typed on another device")).rejects.toThrow("wrong");
  await tab.page.context().route(/\/Confirm$/, (route) => route.abort());

  await tab.fill("Your secret", SECRET);
  await tab.sees("This is your last attempt");
  await tab.press("Unlock");
  await tab.seesHeading("Keep this page open");
  expect((await custody.describe()).isExhausted).toBe(true);
  expect(await tab.page.getByRole("button", { name: "Sign out" }).count()).toBe(0);
  await tab.inspect("endangered");
  await tab.page.context().unrouteAll();
  await tab.press("Try again");

  await tab.seesHeading("My items");
  expect((await custody.recover(SECRET)).privateKey).toEqual(root);
});

test("Unlock_NodesSayThatTheyAreRestored_AWrongSecretCostsADayAndIsNotTheLast", async () => {
  const [person, tab] = [new Person(), await app.newDevice()];
  await person.settleIn();
  const restore = (record: any) => {
    const typos = record.attempts.length;
    Object.assign(record, { restored: true, attemptsUsed: 9, attemptsRemaining: 1, attemptsLater: 9 - typos });
    record.retryAfterMs = BigInt(typos * 86_400_000);
  };
  const nodes = realm.set.nodes.map(({ node_id }) => node_id);
  await passThrough(
    tab,
    /\/Describe$/,
    new Line().lie(nodes, "Describe", ({ records }) => records.forEach(restore)),
  );
  await tab.visit();
  await tab.signIn(person);

  await tab.sees("a wrong secret costs a day");
  expect(await tab.page.getByText("This is your last attempt").count()).toBe(0);
  await tab.inspect("unlock-restored");
  await tab.fill("Your secret", "a typo after ten years");
  await tab.press("Unlock");

  await tab.sees("Please wait before the next attempt");
  await tab.sees("9 of 10 attempts left");
  await tab.inspect("unlock-restored-wait");
});

test("OpenVault_IdleWhileAnUploadHangs_LocksAtTheFirstInputAndSaysWhatWasNotStored", async () => {
  const person = new Person();
  await person.settleIn();
  const tab = await (await app.newDevice()).enter(person);
  const cut = Promise.withResolvers<undefined>();
  await tab.page.context().route(/\/Upload$/, (route) => cut.promise.then(() => route.abort()));
  await Promise.all([tab.page.waitForRequest(/\/Upload$/), choose(tab, "Add files", file("letter.txt", "Dear"))]);

  await tab.moveClock(16);
  await tab.page.keyboard.press("Shift");
  await tab.seesHeading("Unlock your vault");

  await tab.unlock();
  cut.resolve(undefined);
  await tab.sees("One file may not have been stored");
  await tab.sees("letter.txt");
  expect(await tab.page.evaluate(() => (dispatchEvent(new Event("pagehide")), sessionStorage.unsaved))).toMatch(/"files":1,"names":\[\]/);
});
