// Stage: web-rest
/** A banner that comes late pushes the screen down. A click at that moment must not be lost. */
import { expect, test } from "vitest";
import { Person } from "../../sdk/test/harness/person.js";
import { useApp } from "./harness/app.js";
import { open } from "./harness/items.js";

const app = useApp();

test("Click_ABannerComesBetweenPressAndRelease_ReachesButtonCheckboxAndLink", async () => {
  const person = new Person();
  await (await person.settleIn()).put("12 345", { name: "Tax number" });
  const tab = await (await app.newDevice()).enter(person);
  await tab.page.evaluate(() => {
    const banner = Object.assign(document.createElement("div"), { textContent: "Late banner" });
    banner.style.height = "200px";
    addEventListener("mousedown", () => document.querySelector("main")!.prepend(banner.cloneNode(true)), true);
  });

  await tab.press("Select");
  await tab.page.getByRole("checkbox", { name: "Tax number" }).check();
  await tab.sees("1 selected");
  await tab.press("Done");
  await open(tab, "Tax number");

  expect(await tab.page.getByText("Late banner").count()).toBe(4);
});

test("Click_TheMouseLeavesTheButtonBeforeItsRelease_IsCancelled", async () => {
  const person = new Person();
  await (await person.settleIn()).put("12 345", { name: "Tax number" });
  const tab = await (await app.newDevice()).enter(person);
  const { mouse } = tab.page;

  await tab.page.getByRole("button", { name: "Lock", exact: true }).hover();
  await mouse.down();
  await mouse.move(700, 5, { steps: 5 });
  await mouse.up();

  // A locked vault would not open the item.
  await open(tab, "Tax number");
  await tab.sees("12 345");
});
