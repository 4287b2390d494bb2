// Stage: web-rest
/** A lock or a sign-out leaves nothing on the screen that opens the vault, and drops no work in silence. */
import type { Route } from "playwright-core";
import { expect, test } from "vitest";
import { makeRoot } from "../../sdk/src/entries/new-key.js";
import { Person, SECRET } from "../../sdk/test/harness/person.js";
import { useApp } from "./harness/app.js";
import { choose, contentsOf, downloaded, drop, eventually, file, open } from "./harness/items.js";
import { ALL_LEVELS, keyFile } from "./harness/levels.js";
import type { Tab } from "./harness/tab.js";
import { unzip } from "./harness/zip.js";

const LOCKED = "Unlock your vault";
const FINISHING = "Work from before the lock is still running";
const NOT_STORED = /may not have been stored/;
const SET_UP_ELSEWHERE = "Your vault was already set up";
/** Each file is too large to share a call with another, so two of them wait. */
const SCANS = Object.fromEntries(["a", "b", "c"].map((letter) => [`${letter}.txt`, letter.repeat(1_100_000)]));

const app = useApp();

/** Holds back the calls of a method from the first one on. The result lets them all pass, or cuts them. */
async function hold({ page }: Tab, method: string, begin: () => Promise<unknown>): Promise<(how: "fallback" | "abort") => void> {
  const [first, released] = [Promise.withResolvers<undefined>(), Promise.withResolvers<"fallback" | "abort">()];
  await page.context().route(`**/${method}`, async (route: Route) => {
    first.resolve(undefined);
    await route[await released.promise]();
  });
  await begin();
  await first.promise;
  return released.resolve;
}

async function storing(tab: Tab) {
  await tab.control("Add").waitFor();
  const release = await hold(tab, "Upload", () => drop(tab, SCANS));
  await tab.sees("0 of 3 stored");
  return release;
}

async function lockBeside(tab: Tab): Promise<void> {
  const other = await app.beside(tab);
  await other.visit();
  await other.unlock();
  await other.press("Lock");
}

const LOCKS = {
  "its button": (tab: Tab) => tab.press("Lock"),
  "another tab": lockBeside,
  "idle time": (tab: Tab) => tab.moveClock(16),
};

async function arrive(person: Person, fragment = ""): Promise<Tab> {
  const tab = await app.newDevice();
  await tab.visit(fragment);
  await tab.signIn(person);
  return tab;
}

test.each(["its button", "another tab", "idle time"] as const)("Lock_DuringUploads_HidesAllAndStoresThem: %s", async (way) => {
  const person = new Person();
  const vault = await person.settleIn();
  await vault.put("12 345", { name: "Tax number" });
  const tab = await (await app.newDevice()).enter(person);
  const release = await storing(tab);
  await open(tab, "Tax number");
  await tab.sees("12 345");
  const [worker] = tab.page.workers().filter((one) => one.url().includes("engine"));
  const ended = new Promise((resolve) => worker!.once("close", resolve));

  await LOCKS[way](tab);

  await tab.seesHeading(LOCKED);
  await tab.sees(FINISHING);
  await tab.page.goBack();
  expect(await tab.page.locator("body").innerText()).not.toMatch(/12 345|Tax number|a\.txt/);
  if (way === "its button") {
    await tab.inspect("lock-finishing");
    await tab.unlock();
    await tab.sees(FINISHING);
  }
  release("fallback");
  await ended;
  await tab.seesNoMore(FINISHING);
  expect(Object.keys(await contentsOf(vault)).sort()).toEqual(["Tax number", "a.txt", "b.txt", "c.txt"]);
  if (way !== "its button") {
    await tab.unlock();
  }
  await tab.sees("c.txt");
  expect(await tab.page.getByText(NOT_STORED).count()).toBe(0);
});

test("Worker_ThatFinishesAfterALock_RefusesEveryCall", async () => {
  const person = new Person();
  await (await person.settleIn()).put("12 345", { name: "Tax number" });
  const tab = await app.newDevice();
  await tab.page.addInitScript(() => {
    const post = MessagePort.prototype.postMessage;
    MessagePort.prototype.postMessage = function (message: any, ...rest: any[]) {
      if (message?.path?.[0] === "items") {
        Object.assign(window, { portOfItems: this });
      }
      Reflect.apply(post, this, [message, ...rest]);
    };
  });
  const call = (name: string) =>
    tab.page.evaluate(async (path) => {
      const [port, id] = [(window as any).portOfItems as MessagePort, crypto.randomUUID()];
      port.postMessage({ id, type: "APPLY", path, argumentList: [] });
      return new Promise<any>((resolve) => port.addEventListener("message", ({ data }) => data.id === id && resolve(data.value)));
    }, name.split("."));
  await tab.enter(person);
  await storing(tab);
  expect(JSON.stringify(await call("items.list"))).toContain("Tax number");

  await tab.moveClock(16);
  await tab.seesHeading(LOCKED);

  for (const name of ["items.list", "rescue.keyFile", "export.toBlob"]) {
    expect(await call(name)).toMatchObject({ kind: "cancelled" });
  }
  expect(await call("life.enter")).toMatchObject({ kind: "unexpected" });
});

test("IdleLock_DuringAnExport_HidesAllAndSavesIt", async () => {
  const person = new Person();
  await (await person.settleIn()).put(SCANS["a.txt"]!, { name: "Scan" });
  const tab = await (await app.newDevice()).enter(person, "#/protection/export");
  await tab.page.evaluate("window.showSaveFilePicker = undefined");
  const release = await hold(tab, "Read", () => tab.press("Save the export"));

  await tab.moveClock(16);
  await tab.seesHeading(LOCKED);
  const saved = tab.page.waitForEvent("download");
  release("fallback");

  expect(Object.keys(await unzip(await (await saved).path()))).toContain("attributes/Scan v1");
});

test("Uploads_ThatMustPauseOnceBehindTheLock_AreStillStored", async () => {
  const person = new Person();
  const vault = await person.settleIn();
  const tab = await app.newDevice();
  // A locked page shows nothing of the pause, so the test listens to the worker.
  await tab.page.addInitScript(() => {
    window.MessageChannel = class extends MessageChannel {
      constructor() {
        super();
        this.port1.addEventListener("message", ({ data }) => data?.[1]?.hold && Object.assign(window, { hasPaused: true }));
      }
    };
  });
  await tab.enter(person);
  const release = await storing(tab);
  await tab.press("Lock");
  await tab.sees(FINISHING);

  release("abort");
  await tab.page.waitForFunction(() => "hasPaused" in window);
  await tab.page.context().unrouteAll();

  await tab.seesNoMore(FINISHING);
  expect(Object.keys(await contentsOf(vault)).sort()).toEqual(["a.txt", "b.txt", "c.txt"]);
});

test("Lock_DuringAChangeOfTheSecret_AsksFirst", async () => {
  const person = new Person();
  await person.settleIn();
  const tab = await (await app.newDevice()).enter(person);
  await tab.openTopic("Change the secret");
  await tab.trySecret(SECRET, "Continue");
  await tab.page.getByLabel("New secret", { exact: true }).waitFor();
  const release = await hold(tab, "Deposit", () => tab.chooseSecret("quite another long secret 47", "Change my secret"));

  await tab.press("Lock");

  await tab.sees("Something is not finished yet");
  await tab.press("Cancel");
  release("fallback");
  await tab.control("Done").waitFor();
});

test("Uploads_ThatFailBehindTheLock_AreReportedThereAndNamedAfterwards", async () => {
  const person = new Person();
  await person.settleIn();
  const tab = await (await app.newDevice()).enter(person);
  const release = await storing(tab);
  await tab.press("Lock");
  await tab.sees(FINISHING);

  release("abort");

  await tab.seesNoMore(FINISHING);
  await tab.sees("Some files may be missing");
  await tab.unlock();
  await tab.sees(NOT_STORED);
  await tab.sees("c.txt");
});

test("Lock_WhileFilesWaitForTheNetwork_AsksAndNamesThemAfterwards", async () => {
  const person = new Person();
  await person.settleIn();
  const tab = await (await app.newDevice()).enter(person);
  (await hold(tab, "Upload", () => choose(tab, "Add files", file("letter.txt", "Dear"))))("abort");
  await tab.page.getByRole("region", { name: "Transfers" }).getByRole("button", { name: "Try again" }).waitFor();

  await tab.press("Lock");
  await tab.press("Lock anyway");

  await tab.unlock();
  await tab.sees("One file may not have been stored");
});

test.each(["another tab", "idle time"] as const)("KeyFile_ChosenOnTheRescueScreen_IsForgottenAtALock: %s", async (way) => {
  const [person, root] = [new Person(), makeRoot("custodians")];
  await person.settleIn(root);
  const tab = await arrive(person);
  await tab.press("I can't get in");
  await tab.press(/I have my key as a file/);
  await choose(tab, "Choose the key file", keyFile(root));
  await tab.sees("Open it without a new secret");

  await LOCKS[way](tab);

  await tab.seesHeading(LOCKED);
  await tab.seesNoMore("Open it without a new secret");
});

test("KeyFile_ChosenInAnAppWithoutAVault_IsForgottenWhenIdle", async () => {
  Object.assign(app.settings, { vault: undefined });
  const tab = await arrive(new Person());
  await choose(tab, "Choose the key file", file("private.key", "a key of my own"));
  await tab.page.getByLabel("New secret", { exact: true }).waitFor();

  await tab.moveClock(16);

  await tab.sees("This page locked itself");
  await tab.control("Choose the key file").waitFor();
});

test.each(["typed", "linked"])("SheetCode_LeftInItsForm_IsForgottenWhenIdle: %s", async (way) => {
  const [tab, code] = [await app.newDevice(), "1".repeat(28)];
  const field = tab.page.getByLabel("Code", { exact: true });
  await tab.visit(way === "linked" ? `#sheet=${code}` : "#/sheet");
  await (way === "linked" ? tab.sees("The code from your sheet is filled in") : field.fill(code));

  await tab.moveClock(16);

  await tab.sees("This page locked itself");
  expect(await field.inputValue()).toBe("");
});

test("Secret_LeftInItsFormAfterAnOutage_IsForgottenWhenIdle", async () => {
  const person = new Person();
  await person.settleIn();
  const tab = await arrive(person);
  await tab.seesHeading(LOCKED);
  await tab.page.context().route(/^https:/, (route) => route.abort());
  await tab.trySecret(SECRET);
  await tab.sees("Too few custodians answer");
  await tab.page.context().unrouteAll();

  await tab.moveClock(16);

  await tab.sees("This page locked itself");
  expect(await tab.page.getByLabel("Your secret", { exact: true }).inputValue()).toBe("");
});

test("SignOut_DuringUploads_AsksAndLaterSaysWhatWasNotStored", async () => {
  const person = new Person();
  await person.settleIn();
  const tab = await (await app.newDevice()).enter(person);
  await storing(tab);

  await tab.press("Sign out");
  await tab.sees("Something is not finished yet");
  await tab.inspect("sign-out-question");
  await tab.press("Sign out anyway");

  await tab.sees("New here?");
  expect(await tab.page.evaluate(() => JSON.stringify(sessionStorage))).not.toContain("a.txt");
  await tab.page.context().clearCookies();
  await tab.signIn(person);
  await tab.unlock();
  await tab.sees("3 files may not have been stored");
});

test("SignOut_InAnotherTabDuringUploads_LeavesNothingOfThePersonForTheNext", async () => {
  const [person, next] = [new Person(), new Person()];
  await Promise.all([(await person.settleIn()).put("12 345", { name: "Tax number" }), next.settleIn()]);
  const tab = await (await app.newDevice()).enter(person);
  await storing(tab);
  await open(tab, "Tax number");
  tab.page.context().removeAllListeners("dialog");
  tab.page.on("dialog", (question) => void question.dismiss());
  const other = await app.beside(tab);
  await other.visit();

  await other.press("Sign out");

  await tab.sees("New here?");
  await tab.page.context().clearCookies();
  await tab.signIn(next);
  await tab.unlock();
  await tab.sees("Your vault is ready");
  expect(await tab.page.getByText(NOT_STORED).count()).toBe(0);
});

test("SignOut_OnAnItemsPage_LeadsTheNextPersonToTheirItems", async () => {
  const [person, next] = [new Person(), new Person()];
  const [{ id }] = await Promise.all([(await person.settleIn()).put("12 345", { name: "Tax number" }), next.settleIn()]);
  const tab = await (await app.newDevice()).enter(person, `#/things/${id}`);

  await tab.press("Sign out");

  await tab.sees("New here?");
  await tab.page.context().clearCookies();
  await tab.signIn(next);
  await tab.unlock();
  await tab.sees("Your vault is ready");
});

test("Back_AfterTheVaultIsDeleted_SignsOut", async () => {
  const person = new Person();
  await person.settleIn();
  const tab = await (await app.newDevice()).enter(person);
  await tab.visit("#/protection/delete");
  await tab.trySecret(SECRET, "Continue");
  await tab.page.getByRole("checkbox").check();
  await tab.press("Delete everything");
  await tab.seesHeading("Your vault is deleted");

  await tab.page.evaluate(() => history.back());

  await tab.sees("New here?");
});

test.each(["a secret", "a key file"])("FirstSetUp_AfterAnotherTabHasFinishedIt_SaysThatNothingWasSaved: %s", async (way) => {
  Object.assign(app.settings, ALL_LEVELS);
  const first = await arrive(new Person());
  const second = await app.beside(first);
  await second.visit();
  await second.press(way === "a secret" ? /^Custodians keep my key/ : /^Only I keep my key/);
  await first.press(/^Custodians keep my key/);
  await first.chooseSecret(SECRET, "Create my vault");
  await first.seesHeading("My items");

  if (way === "a secret") {
    await second.chooseSecret("pebble harbour violet drum", "Create my vault");
  } else {
    const { name, content } = await downloaded(second, "Download my key");
    await choose(second, "Choose the key file", file(name, content));
  }

  await second.seesHeading(LOCKED);
  await second.sees(SET_UP_ELSEWHERE);
  await second.inspect("set-up-elsewhere");
  await second.unlock();
  await eventually(() => second.page.getByText(SET_UP_ELSEWHERE).count()).toBe(0);
});
