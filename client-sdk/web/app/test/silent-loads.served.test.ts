// Stage: web-lines
/** The app's own files on a line that drops a request, or behind a portal. The relays leave the browser's cache as it is for users. */
import { expect, test } from "vitest";
import { Person, SECRET } from "../../sdk/test/harness/person.js";
import { APP } from "../../sdk/test/harness/servers.js";
import { useApp } from "./harness/app.js";
import { choose, eventually, file } from "./harness/items.js";
import { relayedApp } from "./harness/relayed-app.js";
import type { Tab } from "./harness/tab.js";

const app = useApp();

const FOR_EVER = new Promise<void>(() => undefined);

/** Somebody with one item, who is signed in at the screen for unlocking. */
async function atUnlock(pass: (name: string) => Promise<void>): Promise<{ tab: Tab; loads: () => number }> {
  const person = new Person();
  await (await person.settleIn()).put("C01X00T47", { name: "Passport number" });
  const tab = await (await relayedApp({ pass }))();
  await tab.visit();
  await tab.signIn(person);
  await tab.seesHeading("Unlock your vault");
  let loads = 0;
  tab.page.on("load", () => loads++);
  return { tab, loads: () => loads };
}

test("Load_TheFirstRequestForAFileIsNeverAnswered_ASecondOneOpensTheVault", async () => {
  const atStart = ["settings.json", "en-outside.js", "engine.worker.js", "engine.js"];
  // The last two are no entry points: another script imports them.
  const toHold = new Set([...atStart, "argon2id.worker.js", "features.js", "frame.js", "frame.css"]);
  const { tab, loads } = await atUnlock(async (name) => (toHold.delete(name) ? FOR_EVER : undefined));

  await tab.unlock();

  await tab.sees("Passport number");
  expect([[...toHold], loads()]).toEqual([[], 0]);
});

test("Lock_TheWorkerNeverComes_SaysSoAndOffersAButton", async () => {
  let isSilent = false;
  const { tab, loads } = await atUnlock(async (name) => (isSilent && name === "engine.worker.js" ? FOR_EVER : undefined));
  await tab.unlock();

  isSilent = true;
  await tab.press("Lock");
  await tab.sees("A part of the app has not loaded");
  isSilent = false;
  await tab.press("Try again");

  await tab.seesHeading("Unlock your vault");
  expect(loads()).toBe(0);
});

test("Start_TheSettingsDoNotCome_SaysSoAndGoesOnWithoutAReload", async () => {
  let isCut = false;
  const { tab, loads } = await atUnlock(async (name) => (isCut && name === "settings.json" ? Promise.reject(new Error("cut")) : undefined));

  isCut = true;
  await tab.page.reload();
  await tab.sees("A part of the app has not loaded");
  await tab.control("Try again").waitFor();
  isCut = false;

  await tab.seesHeading("Unlock your vault");
  expect(loads()).toBe(1);
});

test.each([
  ["all that loads while the person types is there", () => false],
  ["no screen behind the secret has loaded", (name: string) => /^(vault-not-open|vault-screens|features)\./.test(name)],
])("Unlock_TheLineDropsOnceTheKeyIsBack_KeepsTheKeyAndOffersToTryAgain: %s", async (_, isMissing) => {
  let line: "up" | "down" | "back" = "up";
  const seen: string[] = [];
  const { tab, loads } = await atUnlock(async (name) => {
    seen.push(name);
    line = line === "up" && name === "Confirm" ? "down" : line;
    // The vault is silent from the start, because the device asks it at the moment at which it confirms.
    if (line === "down" || (line === "up" && (name === "Open" || isMissing(name)))) {
      throw new Error("cut");
    }
  });
  await tab.fill("Your secret", SECRET);
  await eventually(() => seen).toContain("vault-not-open.js");
  await tab.press("Unlock");
  await tab.page.getByRole("heading", { name: /^(Your vault does not open|One moment)/ }).waitFor();
  await tab.control("Try again").waitFor();

  line = "back";
  await tab.page.getByRole("main").getByRole("button", { name: "Try again" }).click();

  await tab.sees("Passport number");
  expect([loads(), seen.filter((name) => name === "Evaluate").length]).toEqual([0, 5]);
});

test.each(["https://hotel.example", APP])("Portal_AnswersEveryRequestWithItsPage_IsNamed: it allows the origin %s", async (origin) => {
  const person = new Person();
  await person.settleIn();
  const tab = await (await app.newDevice()).enter(person);
  await tab.sees("Your vault is ready");
  // The inspection below may need the German texts, which cannot be loaded behind the portal.
  for (const language of ["de", "en"]) {
    await tab.page.locator(".language select").selectOption(language);
    await tab.page.locator(`html[lang=${language}]`).waitFor();
  }
  const profile = tab.page.context();
  const headers = { "content-type": "text/html", "access-control-allow-origin": origin };
  await profile.route("**", (route) => route.fulfill({ headers, body: "<h1>Welcome to the hotel</h1>" }));

  await choose(tab, "Add files", file("letter.txt", "Dear"));
  await tab.page.getByRole("region", { name: "Transfers" }).getByText("This network blocks the app").waitFor();
  await tab.press("Cancel letter.txt");
  await tab.press("Lock");
  await tab.seesHeading("We cannot look for your key right now");
  await tab.sees("This network blocks the app");
  await tab.inspect("portal");

  await profile.unrouteAll();
  await tab.press("Try again");
  await tab.unlock();
});
