// Stage: web-rest
/** The items on a usual phone, in each language. */
import type { Locator } from "playwright-core";
import { expect, test } from "vitest";
import { Person } from "../../sdk/test/harness/person.js";
import { loadCatalogue } from "../src/texts/catalogues.js";
import { useApp } from "./harness/app.js";
import { violations } from "./harness/inspection.js";
import { choose, eventually, file, open, PASSPORT } from "./harness/items.js";

const viewport = { width: 390, height: 844 };

const app = useApp();

const topOf = async (part: Locator) => (await part.boundingBox())!.y;

test.each(["en", "de"] as const)("Items_OnAPhoneIn_%s_ComeBeforeTheirButtons", async (language) => {
  const [person, t] = [new Person(), await loadCatalogue(language, true)];
  await person.settleIn();
  const tab = await (await app.newDevice({ viewport, hasTouch: true })).enter(person);
  const { page } = tab;
  await page.locator(".language select").selectOption(language);
  await tab.sees(t.itemsOverview.empty);
  expect((await page.locator("body").innerText()).match(/\S+/g)!.length).toBeLessThanOrEqual(50);

  await choose(tab, t.itemsOverview.addFiles, file("passport.png", PASSPORT, "image/png"), { isInMenu: false });
  await page.getByRole("region", { name: t.safety.label }).waitFor();
  const firstItemTop = await topOf(page.locator(".long-list li"));

  await open(tab, "passport.png", t.items.title);
  expect(await topOf(page.getByAltText("passport.png"))).toBeLessThan(await topOf(tab.control(t.item.share)));
  await tab.control(t.item.more).press("Enter");
  await eventually(() => page.getByRole("menuitem").allInnerTexts()).toEqual([
    t.item.rename,
    t.folders.move,
    t.item.newVersion,
    t.item.delete,
  ]);
  expect(await violations(page)).toEqual([]);
  await page.keyboard.press("Enter");
  await page.getByRole("dialog", { name: t.editDialogs.rename }).getByRole("textbox").and(page.locator(":focus")).waitFor();
  await page.keyboard.press("Escape");
  await tab.control(t.item.more).and(page.locator(":focus")).waitFor();
  expect(firstItemTop, "the first item, below the reminder").toBeLessThan(viewport.height / 2);
});

test("Item_ALongText_KeepsItsButtonsInView", async () => {
  const person = new Person();
  const { id } = await (await person.settleIn()).put("A line\n".repeat(200), { name: "Diary", type: "text/plain" });
  const tab = await (await app.newDevice({ viewport })).enter(person, `#/things/${id}`);
  await tab.sees("A line");
  expect(await topOf(tab.control("Download"))).toBeLessThan(await topOf(tab.page.getByRole("navigation")));
});

test("Banners_TheVaultHoldsBackTheFolders_ComeWithoutTheList", async () => {
  const person = new Person();
  await person.settleIn();
  const tab = await app.newDevice({ viewport });
  await tab.page.context().route("**/*/GetIndex", () => undefined);
  await tab.enter(person);
  await tab.page.locator(".level-line").waitFor();
  expect(await tab.page.getByRole("main").innerText()).toMatch(/My items\s+One moment…$/);
});

test("Photo_TakenFromTheEmptyList_IsEnlargedAroundATap", async () => {
  const person = new Person();
  await person.settleIn();
  const tab = await (await app.newDevice({ viewport, hasTouch: true, isMobile: true })).enter(person);
  await choose(tab, "Take a photo", file("image.png", PASSPORT, "image/png"), { isInMenu: false });
  await tab.press(/^Photo \d/);
  const photo = tab.page.getByAltText(/^Photo/);
  await photo.evaluate((image: HTMLImageElement) => image.decode());
  const whole = (await photo.boundingBox())!;

  await photo.tap({ position: { x: whole.width - 10, y: 10 } });

  await eventually(async () => (await photo.boundingBox())!.width / whole.width).toBeCloseTo(3, 1);
  expect((await photo.boundingBox())!.x, "its right edge is in view").toBeLessThan(-whole.width);
  expect(await tab.page.evaluate(() => document.documentElement.scrollWidth)).toBe(viewport.width);
  expect(await violations(tab.page)).toEqual([]);
  await tab.page.locator(".picture").tap();
  await eventually(async () => (await photo.boundingBox())!.width).toBe(whole.width);
});
