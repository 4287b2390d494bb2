// Stage: web-rest
/** The app without a mouse, at 400 % zoom, and in a contrast theme. */
import { join } from "node:path";
import type { Locator, Page } from "playwright-core";
import { expect, test } from "vitest";
import { Person, SECRET } from "../../sdk/test/harness/person.js";
import { tomorrow, WORDS } from "../../sdk/test/vault/people.js";
import { loadCatalogue } from "../src/texts/catalogues.js";
import { useApp } from "./harness/app.js";
import { DESKTOP, focusFault, PHONE, ZOOMED } from "./harness/inspection.js";
import { eventually, fromMenu, open } from "./harness/items.js";
import type { Tab } from "./harness/tab.js";

const app = useApp();

/** Anna has two facts, and shares the first with Ben. */
async function anna(): Promise<Person> {
  const person = new Person("anna");
  const [vault, ben] = await Promise.all([person.settleIn(), new Person("ben").settleIn()]);
  const type = "text/plain; charset=utf-8";
  const address = await vault.put("1 Mill Lane", { name: "Address", type });
  await vault.put("12 345", { name: "Tax number", type });
  await vault.shares.share(address, await vault.contacts.add("Ben", await ben.contacts.invitation()), WORDS, tomorrow());
  return person;
}

async function picture(page: Page, name: string): Promise<void> {
  if (process.env.SCREENSHOTS) {
    await page.screenshot({ path: join(process.env.SCREENSHOTS, `${name}.png`) });
  }
}

const hasFocus = (part: Locator) => part.evaluate((element) => element === document.activeElement);

/** A person without a mouse. After each key and each outcome, they must see where the focus is. */
function keyboardOf(tab: Tab, story: string) {
  const { page } = tab;
  let pictures = 10;
  const look = () => eventually(() => focusFault(page)).toBe("");

  async function key(name: string): Promise<void> {
    await page.keyboard.press(name);
    await look();
  }
  /** @param keys They move backwards and forwards. */
  async function reach(part: Locator, keys = ["Shift+Tab", "Tab"]): Promise<void> {
    const goal = part.and(page.locator(":not([inert] *)")).first();
    for (let presses = 0; !(await hasFocus(goal)); presses++) {
      expect(presses, `the way to ${String(part)}`).toBeLessThan(40);
      const isAhead = await goal.evaluate((end) => document.activeElement!.compareDocumentPosition(end) & Node.DOCUMENT_POSITION_FOLLOWING);
      await key(keys[isAhead ? 1 : 0]!);
    }
  }
  async function press(name: string | RegExp, withKey = "Enter"): Promise<void> {
    await reach(tab.control(name));
    await page.keyboard.press(withKey);
  }
  /** Waits for the outcome of a step, so that the check cannot pass on the screen from before. */
  async function sees(outcome: Locator | string, state: "visible" | "hidden" = "visible"): Promise<void> {
    await (typeof outcome === "string" ? page.getByText(outcome) : outcome).first().waitFor({ state });
    await look();
    await picture(page, `${story}-${pictures++}`);
  }
  async function type(label: string, text: string): Promise<void> {
    await reach(page.getByLabel(label, { exact: true }));
    await page.keyboard.type(text);
    await look();
  }
  async function choose(menu: string, action: string): Promise<void> {
    await press(menu);
    await sees(page.locator("[role=menuitem]:focus"));
    await reach(page.getByRole("menuitem", { name: action, exact: true }), ["ArrowUp", "ArrowDown"]);
    await page.keyboard.press("Enter");
  }
  return { key, reach, press, sees, type, choose };
}

test.for([
  ["OnADesktop", DESKTOP, "en"],
  ["At400PercentInGerman", ZOOMED, "de"],
] as const)("Focus_ByKeyboard%s_CanAlwaysBeSeen", async ([story, viewport, locale]) => {
  const [person, t] = await Promise.all([anna(), loadCatalogue(locale, true)]);
  const tab = await app.newDevice({ viewport, locale });
  const { page } = tab;
  const { key, reach, press, sees, type, choose } = keyboardOf(tab, story);
  const heading = (name: string) => page.getByRole("heading", { name, exact: true });
  const [dialog, reminder] = [page.getByRole("dialog"), page.getByRole("region", { name: t.safety.label })];
  async function goTo(place: keyof typeof t.frame.places): Promise<void> {
    await reach(page.locator(`nav a[href="#/${place}"]`));
    await page.keyboard.press("Enter");
    await sees(page.locator("h1:focus"));
  }

  await tab.visit();
  await tab.signIn(person, t.signIn.signIn);
  await sees(heading(t.unlock.vault));
  await type(t.secretForm.secret, SECRET);
  await press(t.unlock.unlock);
  await sees(reminder);

  // The reminder leaves the heading in view.
  for (const place of ["activity", "contacts", "things"] as const) {
    await goTo(place);
  }
  await sees(reminder);

  await type(t.itemsOverview.search, "zz");
  await press(t.itemsOverview.showAll);
  await sees(page.getByRole("link", { name: /^Address/ }).and(page.locator(":focus")));

  await press(t.safety.hide, "Space");
  await sees(reminder, "hidden");

  await choose(t.itemsOverview.add, t.itemsOverview.addFact);
  await sees(dialog.getByRole("textbox"));
  await reach(tab.control(t.dialog.cancel));
  await page.keyboard.press("Escape");
  await sees(tab.control(t.itemsOverview.add).and(page.locator(":focus")));

  await press(/^Tax number/);
  await sees("12 345");
  await key("Tab");
  await choose(t.item.more, t.item.edit);
  await sees(dialog.locator("textarea:focus, input:focus"));
  await type(t.editDialogs.value, "6");
  await press(t.editDialogs.save);
  await sees(heading(t.versions.title));
  await sees(dialog, "hidden");

  await choose(t.item.more, t.item.delete);
  await sees(heading(t.items.title));
  await sees(tab.control(t.trash.link("1")));
  await press(t.trash.undo);
  await sees(t.trash.restored(1));

  await press(t.folders.select);
  await sees(page.getByLabel(t.folders.selectAll));
  await reach(page.getByRole("checkbox", { name: /^Address/ }));
  await key("ArrowDown");
  await key("Space");
  await press(t.item.delete);
  await sees(tab.control(t.folders.done), "hidden");

  await press(t.trash.link("1"));
  await sees(heading(t.trash.title));
  await press(t.trash.emptyIt);
  await sees(dialog);
  await press(t.trash.forGood);
  await sees(heading(t.trash.empty).and(page.locator(":focus")));

  await goTo("shared");
  await press(t.sharedByMe.stop);
  await sees(dialog);
  await press(t.sharedByMe.stop);
  await sees(heading(t.sharedByMe.ended));
  await sees(dialog, "hidden");

  await goTo("protection");
  await press(t.protection.secret);
  await sees(page.getByLabel(t.secretForm.secret, { exact: true }));
  await type(t.secretForm.secret, SECRET);
  await page.keyboard.press("Enter");
  await sees(page.getByLabel(t.newSecret.label, { exact: true }).and(page.locator(":focus")));

  await goTo("protection");
  await press(t.protection.delete);
  await sees(page.getByLabel(t.secretForm.secret, { exact: true }));
  await type(t.secretForm.secret, SECRET);
  await press(t.deleteAll.next);
  await sees(t.deleteAll.understood);

  await press(t.frame.lock);
  await sees(heading(t.unlock.vault));
});

test("Focus_AfterATap_OpensNoKeyboardAndScrollsNothing", async () => {
  const tab = await (await app.newDevice({ viewport: PHONE, hasTouch: true })).enter(await anna(), "#/protection/secret");
  await tab.fill("Your secret", SECRET);
  await tab.control("Continue").tap();
  await eventually(() => tab.page.locator("label:focus").allInnerTexts()).toEqual(["New secret"]);
  expect(await tab.page.evaluate(() => scrollY)).toBe(0);
});

test("Focus_ThePersonHasScrolledAway_DoesNotPullThePageBack", async () => {
  const tab = await (await app.newDevice({ viewport: ZOOMED })).enter(await anna(), "#/protection");
  const { page } = tab;
  const frames = () =>
    page.evaluate(async () => {
      for (let frame = 0; frame < 4; frame++) {
        await new Promise(requestAnimationFrame);
      }
    });
  await page.locator("h1:focus").waitFor();
  await page.keyboard.press("Tab");
  await frames();
  await page.mouse.wheel(0, 5000);
  await eventually(() => focusFault(page)).toMatch(/outside the window$/);
  await page.evaluate(() => document.body.append(""));
  await frames();
  expect(await focusFault(page)).toMatch(/outside the window$/);
});

test("Enter_HeldDown_DoesNotSendTheNextFormToo", async () => {
  const tab = await (await app.newDevice()).enter(await anna(), "#/protection/secret");
  const { page } = tab;
  await tab.fill("Your secret", SECRET);
  await page.keyboard.press("Tab");
  await page.keyboard.press("Shift+Tab");
  await page.keyboard.down("Enter");
  await eventually(() => hasFocus(page.getByLabel("New secret", { exact: true }))).toBe(true);
  await page.evaluate("window.sent = 0; addEventListener('submit', () => sent++)");
  await page.keyboard.down("Enter");
  expect(await page.evaluate("sent")).toBe(0);
  await page.keyboard.up("Enter");
  await page.keyboard.press("Enter");
  expect(await page.evaluate("sent")).toBe(1);
});

test("Item_At320Pixels_HasItsButtonsOnOneRowThatHidesNothing", async () => {
  const tab = await (await app.newDevice({ viewport: ZOOMED })).enter(await anna());
  await open(tab, "Tax number");
  await tab.sees("12 345");
  for (const language of ["en", "de"]) {
    await tab.page.locator(".language select").selectOption(language);
    await tab.page.locator(`html[lang=${language}]`).waitFor();
    await tab.page.evaluate(() => scrollTo(0, 0));
    const boxes = await Promise.all((await tab.page.locator(".item-actions button").all()).map((button) => button.boundingBox()));
    const fact = (await tab.page.getByText("12 345").boundingBox())!;
    expect(new Set(boxes.map((box) => box!.y)).size, language).toBe(1);
    expect(boxes[0]!.y, language).toBeGreaterThan(fact.y + fact.height);
  }
});

test.for(["dark", "light"] as const)("ForcedColours_%s_ShowWhatBackgroundsAndShadowsShowed", async (colorScheme) => {
  const person = await anna();
  const tab = await app.newDevice({ forcedColors: "active", colorScheme });
  const { page } = tab;
  const styleOf = (part: Locator, name: string) => part.evaluate((element, name) => getComputedStyle(element).getPropertyValue(name), name);
  /** Without its opacity, which the browser keeps when it replaces a colour. */
  const colourOf = async (part: Locator) => (await styleOf(part, "background-color")).match(/\d+/g)!.slice(0, 3);
  async function expectFilled(name: string, part: Locator): Promise<void> {
    expect.soft(await colourOf(part), name).not.toEqual(await colourOf(page.locator("body")));
    await picture(page, `colours-${colorScheme}-${name}`);
  }
  async function expectEdge(name: string, part: Locator): Promise<void> {
    expect.soft(await styleOf(part, "border-top-style"), name).toBe("solid");
    await picture(page, `colours-${colorScheme}-${name}`);
  }

  // The progress bar stays while the vault's answer is held back.
  let release = () => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  await tab.visit();
  await tab.signIn(person);
  await tab.seesHeading("Unlock your vault");
  await page.context().route("**/*/Evaluate", (route) => released.then(() => route.continue()));
  await tab.trySecret(SECRET);
  await expectEdge("track", page.getByRole("progressbar"));
  await expectFilled("progress", page.locator(".fill"));
  release();

  await expectEdge("reminder", page.getByRole("region", { name: "Reminder" }));
  await expectFilled("place", tab.control("My items"));
  await expectFilled("storage", page.locator(".gauge > span"));
  await tab.control("Add").press("Enter");
  await expectFilled("menu", page.locator("[role=menuitem][data-focused]"));
  await page.keyboard.press("Escape");
  await fromMenu(tab, "Add a fact");
  await expectEdge("dialog", page.locator(".modal"));
  await page.locator(".usual-facts button").first().click();
  await expectFilled("choice", page.getByRole("button", { pressed: true }));
  await tab.fill("Details", "Anna");
  await tab.press("Save");
  await expectEdge("toast", page.locator(".toast p"));
  await tab.press("Shared");
  await expectFilled("tab", tab.control("By me"));
  expect(await colourOf(tab.control("With me"))).toEqual(await colourOf(page.locator("body")));
  await tab.press("Contacts");
  expect(await styleOf(page.locator(".qr-code rect"), "fill")).toBe("rgb(255, 255, 255)");
  await picture(page, `colours-${colorScheme}-contacts`);
});
