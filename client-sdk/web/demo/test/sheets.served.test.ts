// Stage: web-sheets
/** Five stories of recovery sheets and theft in deploy/demo.sh, as a new user tries them. */
import { type Browser, chromium } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { DESKTOP } from "../../app/test/harness/inspection.js";
import { downloadPlain, giveCode, START } from "../../app/test/harness/sheet-holder.js";
import { makeSheet, seesInActivity } from "../../app/test/harness/sheets.js";
import { Tab } from "../../app/test/harness/tab.js";
import { choose, downloaded, eventually, file, open, rowsOf } from "../../app/test/harness/items.js";
import { launchOptions } from "../../sdk/test/harness/browser.js";
import { NEW_SECRET, THIRD_SECRET } from "../../sdk/test/harness/owner.js";
import { nextSecond, SECRET } from "../../sdk/test/harness/person.js";
import { type RunningDemo, startDemo } from "./harness/demo.js";

const PASSPORT = "Passport of Anna Lindqvist, number 12345678";
const LAST_SECRET = "harbour lentil quartz meadow";
const SHORT_WAIT = "8 seconds (for trying it out)";

let demo: RunningDemo;
let browser: Browser;

beforeAll(async () => {
  demo = await startDemo({ timeout_s: 120, stretching: { memory_kib: 19456, iterations: 1, parallelism: 1 } }, "--shortest-wait", "8");
  browser = await chromium.launch(launchOptions({ port: Number(new URL(demo.app).port) }));
});

afterAll(async () => {
  await browser?.close();
  await demo?.interrupt();
});

async function newDevice(address?: string): Promise<Tab> {
  const page = await (await browser.newContext({ locale: "en-GB", viewport: DESKTOP })).newPage();
  page.setDefaultTimeout(Number(process.env.TESTS_PATIENCE_S ?? 200) * 1000);
  await page.goto(address ?? demo.app);
  return new Tab(page);
}

async function signInAsAnna(tab: Tab): Promise<Tab> {
  await tab.press("Sign in");
  await tab.press("Anna Lindqvist");
  return tab;
}

/** The provider asks in another tab. */
async function signInAgain(tab: Tab): Promise<void> {
  const [other] = await Promise.all([tab.page.context().waitForEvent("page"), tab.press("Sign in again")]);
  await other.getByRole("button", { name: "Anna Lindqvist" }).click({ noWaitAfter: true });
}

async function withCode(code: string): Promise<Tab> {
  const tab = await newDevice();
  await tab.press("I have a recovery sheet");
  await giveCode(tab, code);
  return tab;
}

/** How many mails with such a subject the inbox has. */
async function countMails({ page }: Tab, subject: RegExp): Promise<number> {
  await page.reload();
  return page
    .locator("section")
    .filter({ has: page.getByRole("heading", { name: subject }) })
    .locator("pre")
    .count();
}

test("Sheets_ThreeOfAnna_BringHerBackAreStoppedAndLetHerBrotherIn", { timeout: 1_200_000 }, async () => {
  const inbox = await newDevice(demo.inbox);
  const first = await signInAsAnna(await newDevice());
  await first.press(/^Custodians keep my key/);
  await first.chooseSecret(SECRET, "Create my vault");
  await first.fill("Email address", "anna@example.com");
  await first.press("Save the address");
  await first.openTopic("Email alerts");
  await first.sees("Servers that send warnings: 6 of 6");
  await first.press("My items");
  await choose(first, "Add files", file("passport.txt", PASSPORT, "text/plain"));
  await first.sees("The file is stored");
  const drawer = await makeSheet(first, "drawer");
  const stolen = await makeSheet(first, "trusted");
  const brothers = await makeSheet(first, "trusted", SHORT_WAIT, SECRET, "For Erik");
  await first.page.close();

  // She forgets her secret.
  const anna = await signInAsAnna(await newDevice());
  await anna.press("I can't get in");
  await anna.press(/^I have a recovery sheet/);
  await giveCode(anna, drawer);
  await anna.press("Open the sheet");
  await anna.chooseSecret(NEW_SECRET, "Save the new secret");
  await eventually(() => rowsOf(anna)).toEqual(["passport.txt"]);

  // Somebody claims the second sheet.
  const thief = await withCode(stolen);
  await thief.press(START);
  await thief.seesHeading("The waiting time has started");
  await eventually(() => countMails(inbox, /Somebody is using your recovery sheet/)).toBe(5);
  await anna.comeBack();
  await anna.sees("Somebody is using your recovery sheet 2");
  await anna.press("Stop it");
  await anna.sees("Sheet 2 is stopped");
  await seesInActivity(anna, "Stopped: recovery sheet 2");
  await thief.page.reload();
  await giveCode(thief, stolen);
  await thief.seesHeading("This sheet was stopped");

  // Her brother has no login, and two custodians are down.
  const guide = await newDevice(demo.guide);
  await guide.sees("Let your family in");
  await guide.press("Stop: Alder Trust");
  await guide.press("Stop: Birch & Sons");
  await guide.sees("Running: 3 of 5");
  const brother = await withCode(brothers);
  await brother.press(START);
  await brother.sees("No answer from Alder Trust and Birch & Sons");
  await brother.press("Open the sheet");
  await open(brother, "passport.txt", "Stored items");
  expect(String((await downloaded(brother, "Download")).content)).toBe(PASSPORT);
  await brother.press("Download everything");
  expect(await downloadPlain(brother)).toEqual({ "passport.txt": PASSPORT });

  await Promise.all(demo.custodians.slice(0, 2).map((id) => demo.custodian("start", id)));

  // She had not meant the sheet to be used yet.
  await anna.comeBack();
  await anna.sees("Somebody has opened your vault with sheet 3 “For Erik”");
  await anna.press("Replace my key");
  await signInAgain(anna);
  await anna.trySecret(NEW_SECRET, "Continue");
  await anna.press("Delete them and go on");
  await anna.chooseSecret(THIRD_SECRET, "Replace my key");
  await anna.press("Check my addresses");
  await anna.sees("Servers that send warnings: 6 of 6");

  // Her device is stolen while its vault is open.
  const later = await signInAsAnna(await newDevice());
  await later.unlock(THIRD_SECRET);
  await later.press("Protection");
  await later.press(/^My device was stolen/);
  await nextSecond();
  await signInAgain(later);
  await later.trySecret(THIRD_SECRET, "Continue");
  await later.chooseSecret(LAST_SECRET, "Replace my key");
  await later.control("Check my addresses").waitFor();
  await anna.comeBack();
  await anna.sees("Another device has signed this one out");
  await later.press("My items");
  await open(later, "passport.txt");
  await later.sees(PASSPORT);
  await eventually(() => countMails(inbox, /^Your vault was opened with a recovery sheet/)).toBe(1);
});
