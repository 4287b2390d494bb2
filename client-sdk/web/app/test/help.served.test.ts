// Stage: web-rest
import { expect, test } from "vitest";
import { Person } from "../../sdk/test/harness/person.js";
import { useApp } from "./harness/app.js";
import { violations } from "./harness/inspection.js";
import { open } from "./harness/items.js";

const app = useApp();

test("Help_FromTheOpenVault_OpensInAnotherTabWithItsPictures_AndTheVaultStaysOpen", async () => {
  const person = new Person();
  await (await person.settleIn()).put("12 345", { name: "Tax number" });
  const tab = await (await app.newDevice()).enter(person);

  const opened = tab.page.context().waitForEvent("page");
  await tab.page.getByRole("link", { name: "Help", exact: true }).click();
  const help = await opened;
  await help.getByRole("main").getByRole("link", { name: "Get back in" }).click();
  await help.getByRole("heading", { name: "I lost my phone" }).waitFor();
  await help.waitForLoadState();

  expect(await help.getByRole("img").evaluate((image: HTMLImageElement) => image.naturalWidth)).toBeGreaterThan(0);
  expect(await violations(help)).toEqual([]);
  await help.getByRole("link", { name: "Back to the app" }).click();
  await help.getByRole("heading", { name: "Unlock your vault" }).waitFor();
  await tab.page.bringToFront();
  await open(tab, "Tax number");
});
