// Stage: web-rest
/** Unusual names and sizes, and what the screens say about them. */
import { mkdtemp, truncate, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Locator } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { VaultImport } from "../../sdk/src/entries/export.js";
import { VaultFolders } from "../../sdk/src/entries/folders.js";
import { exported, filesOf, viewOf } from "../../sdk/test/export/files.js";
import { Person } from "../../sdk/test/harness/person.js";
import { APP } from "../../sdk/test/harness/servers.js";
import { realm } from "../../sdk/test/harness/user.js";
import { useApp } from "./harness/app.js";
import { PHONE } from "./harness/inspection.js";
import { choose, chooseFolder, drop, eventually, open, rowsOf } from "./harness/items.js";
import { makeSheet } from "./harness/sheets.js";

const MIB = 1024 * 1024;

const app = useApp();

test("Folder_WithNamesThatBeginWithADot_StoresThemAndNamesTheSystemFiles", async () => {
  const [anna, ben] = [new Person(), new Person()];
  const [first, second] = await Promise.all([anna.settleIn(), ben.settleIn()]);
  const tab = await (await app.newDevice()).enter(anna);
  const content = { ".env": "a", ".ssh": { config: "b" }, ".DS_Store": "x", ".Trashes": { one: "x", two: "x" } };
  await tab.sees("Your vault is ready");

  for (const [name, add] of [
    ["Chosen", () => chooseFolder(tab, "Chosen", content)],
    ["Dropped", () => drop(tab, { Dropped: content })],
  ] as const) {
    await add();
    await tab.sees("System files were left out");
    await eventually(async () => (await tab.page.locator(".notice bdi").allTextContents()).sort()).toEqual([
      `${name}/.DS_Store`,
      `${name}/.Trashes`,
    ]);
    await eventually(() => rowsOf(tab)).toContain(name);
  }

  const items = ["Chosen/.env = a", "Chosen/.ssh/config = b", "Dropped/.env = a", "Dropped/.ssh/config = b"];
  await eventually(async () => (await viewOf(first)).items).toEqual(items);
  await tab.inspect("system-files");
  await (await VaultImport.read(second, filesOf((await exported(first)).files))).store();
  expect(await viewOf(second)).toEqual(await viewOf(first));
});

test("Folder_AfterAReload_GivesWayToTheAddressOfTheList", async () => {
  const person = new Person();
  await (await VaultFolders.open(await person.settleIn())).edit([{ kind: "makeFolder", path: "Taxes" }]);
  const tab = await (await app.newDevice()).enter(person);
  await open(tab, "Taxes");

  await tab.page.reload();
  await tab.unlock();

  await eventually(() => rowsOf(tab)).toEqual(["Taxes"]);
  await eventually(() => tab.page.url()).toBe(`${APP}/#/things`);
});

test("Names_ThatDifferOnlyAtTheirEnd_LookDifferentOnAPhone", async () => {
  const person = new Person();
  const vault = await person.settleIn();
  const names = [1, 2].map((month) => `Statement of the joint account at the savings bank 2026-0${month}.pdf`);
  for (const name of [...names, "Lease of a flat.pdf", "عقد إيجار الشقة في شارع الملك لعام 2026.pdf"]) {
    await vault.put("x", { name, file: name });
  }
  const tab = await (await app.newDevice()).enter(person);
  // The search puts each name in the same place.
  async function pictureOf(name: string): Promise<Buffer> {
    await tab.fill("Search", name);
    await eventually(() => rowsOf(tab)).toEqual([name]);
    return tab
      .control(new RegExp(`^${name}`))
      .locator(".words > :first-child")
      .screenshot();
  }
  await tab.sees("Lease of a flat.pdf");
  await tab.inspect("long-names");
  await tab.page.setViewportSize(PHONE);

  const [one, other, again] = [await pictureOf(names[0]!), await pictureOf(names[1]!), await pictureOf(names[0]!)];

  expect([one.equals(other), one.equals(again)]).toEqual([false, true]);
});

test("Sheet_WithAWideLabel_StaysInsideItsWarning", async () => {
  const person = new Person();
  await person.settleIn();
  const tab = await (await app.newDevice()).enter(person);
  const label = "W".repeat(30);
  const rightOf = (part: Locator) => part.evaluate((element) => element.getBoundingClientRect().right);
  await makeSheet(tab, "drawer", undefined, undefined, label);

  await tab.visit("#/protection/delete");
  await tab.page.setViewportSize(PHONE);

  const warning = tab.page.locator(".notice", { hasText: label });
  expect(await rightOf(warning.getByText(label))).toBeLessThan(await rightOf(warning));
  await tab.inspect("wide-label");
});

test("File_ThatIsTooLarge_IsRefusedWithTheLimitAndNoSecondTry", async () => {
  const person = new Person();
  await person.settleIn();
  const path = join(await mkdtemp(join(realm.folder, "sparse-")), "film.mp4");
  await writeFile(path, "");
  await truncate(path, 300 * MIB);
  const tab = await (await app.newDevice()).enter(person);

  await choose(tab, "Add files", path);

  await tab.sees("That file is too large");
  expect.soft(await tab.page.locator(".transfers").innerText()).toContain("smaller than 268.4 MB");
  expect(await tab.control("Try again").count()).toBe(0);
  await tab.inspect("too-large");
});

test("Version_TooLargeToBringBack_SaysWhatToDoInstead", async () => {
  const person = new Person();
  const vault = await person.settleIn();
  onTestFinished(() => vault.deleteAccount());
  const { id, card } = await vault.put(new Blob([new Uint8Array(32 * MIB + 1)]), { name: "film.mp4", file: "film.mp4" });
  await vault.putVersion(id, "short", card);

  const tab = await (await app.newDevice()).enter(person, `#/things/${id}`);

  await tab.sees("Version 1");
  expect(await tab.page.getByRole("main").innerText()).toContain("over 33.6 MB, download it, and add it with “New version”");
  await tab.inspect("large-version");
});
