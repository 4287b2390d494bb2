/** The browser tests need no luck with the moment of a click. */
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
