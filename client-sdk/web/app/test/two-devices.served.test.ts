// Stage: web-rest
/** Another device changes the vault, and the open page has not refreshed yet. */
import { mkdir, mkdtemp, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import type { Route } from "playwright-core";
import { expect, test } from "vitest";
import { type FolderEdit, VaultFolders } from "../../sdk/src/entries/folders.js";
import { exportOf, viewOf } from "../../sdk/test/export/files.js";
import { Person } from "../../sdk/test/harness/person.js";
import { realm } from "../../sdk/test/harness/user.js";
import { useApp } from "./harness/app.js";
import { choose, chooseFolder, eventually, file, fromMenu, open, rowsOf } from "./harness/items.js";

const app = useApp();

const FACT = "text/plain; charset=utf-8";
const CHANGED = "Another device or tab has changed this";

/** @param paths Each becomes a fact, or a file if its name has a dot. */
async function twoDevices(paths: string[], editsOf: (ids: string[]) => FolderEdit[] = () => []) {
  const person = new Person();
  const vault = await person.settleIn();
  const folders = await VaultFolders.open(vault);
  const ids: string[] = [];
  for (const path of paths) {
    const [name = "", to = ""] = path.split("/").reverse();
    const { id } = await vault.put("old", name.includes(".") ? { name, file: name } : { name, type: FACT });
    await folders.edit([{ kind: "move", items: [id], to }]);
    ids.push(id);
  }
  await folders.edit(editsOf(ids));
  const tab = await (await app.newDevice()).enter(person);
  await tab.page
    .getByLabel("Search", { exact: true })
    .or(tab.page.getByText("Your vault is ready"))
    .or(tab.control(/^Trash/))
    .first()
    .waitFor();
  return { tab, vault, ids, edit: (...edits: FolderEdit[]) => folders.edit(edits), view: () => viewOf(vault) };
}

test("NewVersion_AfterAnotherDevicesRenaming_KeepsThatName", async () => {
  const renamed = (ids: string[], ...names: string[]) => ids.map((item, at): FolderEdit => ({ kind: "rename", item, name: names[at]! }));
  const { tab, ids, edit, view } = await twoDevices(["Car", "car.pdf"], (ids) => renamed(ids, "Car plate", "Papers"));

  await open(tab, "Car plate");
  await fromMenu(tab, "Edit");
  await tab.fill("Details", "new");
  await edit(...renamed([ids[0]!], "Volvo plate"));
  await tab.press("Save");
  await tab.seesHeading("Earlier versions");
  await tab.page.goBack();
  await open(tab, "Papers");
  await edit(...renamed([ids[1]!], "Volvo papers"));
  await choose(tab, "New version", file("car.pdf", "new"));
  await tab.sees("The file is stored");

  expect((await view()).items).toEqual(["/Volvo papers = old, new", "/Volvo plate = old, new"]);
});

test("RenameFolder_ThatAnotherDeviceHasRenamed_SaysSoAndKeepsTheTypedName", async () => {
  const { tab, edit, view } = await twoDevices(["Medical/Letter"]);
  await open(tab, "Medical");
  await tab.press("Rename this folder");
  await tab.fill("Name of the folder", "Health");
  await edit({ kind: "moveFolder", path: "Medical", to: "Doctor" });

  await tab.press("Save");

  await tab.sees(CHANGED);
  expect(await tab.page.getByLabel("Name of the folder").inputValue()).toBe("Health");
  expect((await view()).folders).toEqual(["Doctor"]);
});

test("Move_IntoAFolderThatAnotherDeviceHasRenamed_DoesNotBringTheOldOneBack", async () => {
  const { tab, edit, view } = await twoDevices(["Medical/Letter", "Bill"]);
  await open(tab, "Bill");
  await fromMenu(tab, "Move");
  await tab.press("Medical");
  await edit({ kind: "moveFolder", path: "Medical", to: "Doctor" });

  await tab.press("Move here");

  await tab.sees(CHANGED);
  expect(await view()).toEqual({ folders: ["Doctor"], items: ["/Bill = old", "Doctor/Letter = old"] });
  await tab.press("Doctor");
  await tab.press("Move here");
  await tab.sees("Moved");
  expect((await view()).items).toEqual(["Doctor/Bill = old", "Doctor/Letter = old"]);
});

test("DeleteFolder_ThatAnItemHasLeft_SparesItAndUndoesTheRest", async () => {
  const { tab, ids, edit, view } = await twoDevices(["Doctor/Lease", "Doctor/Letter"]);
  await open(tab, "Doctor");
  await edit({ kind: "move", items: [ids[0]!], to: "" });

  await tab.press("Delete this folder");

  await tab.sees(/moved to the trash/);
  expect((await view()).items).toContain("/Lease = old");
  await tab.sees("1 item moved to the trash");
  await tab.press("Undo");
  await tab.sees("1 item restored");
  expect((await view()).items).toEqual(["/Lease = old", "Doctor/Letter = old"]);
});

test("DeleteFolder_ThatHasGotAnotherItem_ShowsThatItemFirst", async () => {
  const { tab, ids, edit, view } = await twoDevices(["Doctor/Lease", "Bill"]);
  await open(tab, "Doctor");
  await edit({ kind: "move", items: [ids[1]!], to: "Doctor" });

  await tab.press("Delete this folder");

  await tab.sees(CHANGED);
  await eventually(() => rowsOf(tab)).toEqual(["Bill", "Lease"]);
  expect((await view()).items).toEqual(["Doctor/Bill = old", "Doctor/Lease = old"]);
  await tab.press("Delete this folder");
  await tab.sees("2 items moved to the trash");
});

test("EmptyTrash_AnotherDeviceHasRestoredAnItem_SaysWhatWasDeleted", async () => {
  const { tab, ids, edit, view } = await twoDevices(["A", "B", "C"], (items) => [{ kind: "trash", items }]);
  await tab.press("Trash (3)");
  await tab.press("Empty the trash");
  await edit({ kind: "restore", items: [ids[0]!] });

  await tab.press("Delete for good");

  await tab.sees("2 items deleted for good. 1 item stays, because another device has restored or changed it");
  expect((await view()).items).toEqual(["/A = old"]);
});

test.each(["changed", "trashed", "deleted"])("Edit_OfAFactThatAnotherDeviceHas_%s_KeepsTheTextForASecondSave", async (how) => {
  const { tab, vault, ids, edit, view } = await twoDevices(["Door"]);
  const id = ids[0]!;
  await open(tab, "Door");
  await fromMenu(tab, "Edit");
  await tab.fill("Details", "mine");
  await (how === "changed"
    ? vault.putVersion(id, "theirs", { name: "Door", type: FACT })
    : how === "trashed"
      ? edit({ kind: "trash", items: [id] })
      : vault.remove(id));

  await tab.press("Save");
  await tab.page
    .getByRole("dialog")
    .getByText(how === "changed" ? "theirs" : "Another device or tab has deleted this")
    .waitFor();
  await tab.inspect(`edit-${how}`);
  await tab.press("Save");

  await tab.sees(/^Saved$/);
  expect((await view()).items).toEqual([`/Door = ${{ changed: "old, theirs, ", trashed: "old, ", deleted: "" }[how]}mine`]);
});

test("UploadFolder_AcrossAReload_StoresEachFileOnceInThatFolder", async () => {
  const { tab, view } = await twoDevices([]);
  const profile = tab.page.context();
  const long = "x".repeat(1_100_000);
  const scans = Object.fromEntries([1, 2, 3, 4].map((number) => [`${number}.bin`, `${long}${number}`]));
  let changes = 0;
  await profile.route("**/*/Change", (route) => (++changes > 2 ? undefined : route.continue()));
  await chooseFolder(tab, "Scans", scans);
  await eventually(() => changes).toBe(3);

  await tab.page.reload();
  await profile.unrouteAll();
  await tab.unlock();
  await tab.sees("The file is stored");
  await chooseFolder(tab, "Scans", scans);
  await tab.sees(/(is|are) stored\. Skipped/);

  expect((await view()).items.map((item) => item.replace(long, ""))).toEqual([1, 2, 3, 4].map((n) => `Scans/${n}.bin = ${n}`));
});

test.each(["this device", "another device"])("Upload_WhoseFolderIsRenamedBy_%s_FollowsTheFolder", async (by) => {
  const { tab, edit, view } = await twoDevices(["Holliday/Plan"]);
  await open(tab, "Holliday");
  const held = new Promise<Route>((resolve) => void tab.page.context().route("**/*/Upload", resolve, { times: 1 }));
  await choose(tab, "Add files", file("one.jpg", "1"));
  const upload = await held;

  if (by === "this device") {
    await tab.press("Rename this folder");
    await tab.fill("Name of the folder", "Holiday");
    await tab.press("Save");
    await tab.seesHeading("Holiday");
  } else {
    await edit({ kind: "moveFolder", path: "Holliday", to: "Holiday" });
  }
  await upload.continue();
  await tab.sees("The file is stored");

  expect(await view()).toEqual({ folders: ["Holiday"], items: ["Holiday/Plan = old", "Holiday/one.jpg = 1"] });
});

test("Upload_IntoAFolderThatAnotherDeviceHasRenamed_AsksBeforeItMakesTheFolderAgain", async () => {
  const { tab, edit, view } = await twoDevices(["Holliday/Plan"]);
  await open(tab, "Holliday");
  await edit({ kind: "moveFolder", path: "Holliday", to: "Holiday" });

  await choose(tab, "Add files", file("one.jpg", "1"));

  await tab.sees("This folder was renamed or deleted");
  await tab.inspect("folder-gone");
  expect(await view()).toEqual({ folders: ["Holiday"], items: ["Holiday/Plan = old"] });
  await tab.press("Try again");
  await tab.sees("The file is stored");
  expect((await view()).items).toContain("Holliday/one.jpg = 1");
});

test("Add_ANameThatAnotherDeviceHasJustTaken_GetsANumberAndSaysSo", async () => {
  const { tab, vault, view } = await twoDevices(["Plan"]);
  const held = new Promise<Route>((resolve) => void tab.page.context().route("**/*/Upload", resolve, { times: 1 }));
  await choose(tab, "Add files", file("scan.txt", "mine"));
  const upload = await held;
  await vault.put("theirs", { name: "scan.txt" });
  await upload.continue();
  await tab.sees("The file is stored. A name was taken, so that item is now “scan (2).txt”");

  await fromMenu(tab, "Add a fact");
  await tab.fill("What is it?", "Door");
  await tab.fill("Details", "mine");
  await vault.put("theirs", { name: "Door" });
  await tab.press("Save");
  await tab.sees("Saved. A name was taken, so that item is now “Door (2)”");

  expect((await view()).items).toEqual(["/Door (2) = mine", "/Door = theirs", "/Plan = old", "/scan (2).txt = mine", "/scan.txt = theirs"]);
});

test("Rename_ToATakenName_SaysWhichNameItGot", async () => {
  const { tab } = await twoDevices(["scan.txt", "other.txt"]);
  await open(tab, "other.txt");
  await fromMenu(tab, "Rename");
  await tab.fill("Name", "scan.txt");

  await tab.press("Save");

  await tab.sees("Saved. A name was taken, so that item is now “scan (2).txt”");
});

test("Import_OfAnItemWithATakenName_GivesItANumberAndSaysSo", async () => {
  const { tab, view } = await twoDevices(["Will"]);
  const folder = await mkdtemp(join(realm.folder, "export-"));
  for (const [path, text] of Object.entries(exportOf([{ text: "Will" }]))) {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), text);
  }
  await tab.openTopic("Import an export");
  await choose(tab, "Choose an unpacked folder", folder);

  await tab.press("Import");

  await tab.sees("One item imported");
  expect((await view()).items).toEqual(["/Will (2) = Will", "/Will = old"]);
  await tab.sees("A name was taken, so that item is now “Will (2)”");
});
