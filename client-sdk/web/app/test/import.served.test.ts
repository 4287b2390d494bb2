// Stage: web-rest
import { mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { exported, furnish, FURNISHED, viewOf } from "../../sdk/test/export/files.js";
import { Person } from "../../sdk/test/harness/person.js";
import { run } from "../../sdk/test/harness/servers.js";
import { realm } from "../../sdk/test/harness/user.js";
import { useApp } from "./harness/app.js";
import { choose, eventually, file, open, rowsOf } from "./harness/items.js";

const app = useApp();

/** Unpacks a zip, adds a file, and packs it again: deflated, and below a folder. */
const REPACK = `
import shutil, sys
shutil.unpack_archive(sys.argv[1], sys.argv[2] + "/Vault")
open(sys.argv[2] + "/Vault/attributes/added later.txt", "w").close()
shutil.make_archive(sys.argv[2], "zip", sys.argv[2])`;

test("Import_OfTheAppsExportIntoASecondAccount_GivesTheSameFoldersOnce", async () => {
  const [anna, ben] = [new Person(), new Person()];
  const [first, second] = await Promise.all([anna.settleIn(), ben.settleIn()]);
  await furnish(first);
  const [zip, repacked] = [join(realm.folder, anna.name, "vault-2026-12-28.zip"), join(realm.folder, anna.name, "again")];
  const giver = await (await app.newDevice()).enter(anna, "#/protection/export");
  await giver.page.evaluate("window.showSaveFilePicker = undefined");
  const [download] = await Promise.all([giver.page.waitForEvent("download"), giver.press("Save the export")]);
  await download.saveAs(zip);
  await run("python3", ["-c", REPACK, zip, repacked]);

  const tab = await (await app.newDevice()).enter(ben);
  await tab.sees("Your vault is ready");
  await tab.press("Protection");
  await tab.press(/^Import an export/);
  await tab.sees("Nothing in your vault is replaced");
  await tab.inspect("import");
  await choose(tab, "Choose the zip file", file("scan.zip", "%PDF"));
  await tab.sees("This is not a complete export");
  await tab.inspect("import-refused");
  await choose(tab, "Choose the zip file", zip);
  await tab.sees("3 items to import");
  await tab.inspect("import-found");

  await tab.page.context().route("**/Upload", (route) => route.abort());
  await tab.press("Import");
  await tab.sees("Nothing is added twice");
  await tab.page.context().unrouteAll();
  await tab.press("Import");
  await tab.sees("3 items imported");
  await tab.inspect("import-done");
  expect(await viewOf(second)).toEqual(FURNISHED);
  await tab.press("Show my items");
  await eventually(() => rowsOf(tab)).toEqual(["Behörden", "Empty", "Address"]);
  await open(tab, "Behörden");
  await open(tab, "Taxes: 2024");
  await eventually(() => rowsOf(tab)).toEqual(["Assessment"]);

  await tab.visit("#/protection");
  await tab.press(/^Import an export/);
  await choose(tab, "Choose the zip file", `${repacked}.zip`);
  await tab.sees("3 items that you already have");
  await tab.sees("added later.txt: not part of the export");
  expect(await tab.control("Import").count()).toBe(0);
  await tab.inspect("import-again");
});

test("Import_OfAFolderThatSafariHasUnpacked_GivesTheSameFolders", async () => {
  const [anna, ben] = [new Person(), new Person()];
  const [first, second] = await Promise.all([anna.settleIn(), ben.settleIn()]);
  await furnish(first);
  const folder = join(realm.folder, anna.name, "vault-2026-12-28");
  for (const [path, text] of Object.entries({ ...(await exported(first)).files, ".DS_Store": "" })) {
    const place = join(folder, path.normalize("NFD"));
    await mkdir(dirname(place), { recursive: true });
    await writeFile(place, text);
  }
  const tab = await (await app.newDevice()).enter(ben, "#/protection/import");

  await choose(tab, "Choose an unpacked folder", folder);
  await tab.sees("3 items to import");
  await tab.sees("vault-2026-12-28");
  await tab.press("Import");

  await tab.sees("3 items imported");
  expect([await viewOf(second), await tab.page.getByText("left out").count()]).toEqual([FURNISHED, 0]);
});
