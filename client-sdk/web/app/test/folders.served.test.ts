// Stage: web-rest
import { expect, test } from "vitest";
import { VaultFolders } from "../../sdk/src/entries/folders.js";
import { Person } from "../../sdk/test/harness/person.js";
import { tomorrow, WORDS } from "../../sdk/test/vault/people.js";
import { useApp } from "./harness/app.js";
import { chooseFolder, downloaded, drop, eventually, fromMenu, open, rowsOf } from "./harness/items.js";

const app = useApp();

test("Folders_OfScans_AreDroppedSearchedTrashedRestoredRenamedAndMoved", async () => {
  const person = new Person();
  const [vault, ben] = await Promise.all([person.settleIn(), new Person("ben").settleIn()]);
  const tab = await (await app.newDevice()).enter(person);
  const calls: string[] = [];
  tab.page.context().on("request", (request) => request.method() === "POST" && calls.push(request.url().replace(/.*\//, "")));
  const scans = Array.from({ length: 12 }, (_, at) => `scan ${at + 1}.txt`);
  const tick = (name: string, modifiers: "Shift"[] = []) => tab.page.getByRole("checkbox", { name }).click({ modifiers });
  await tab.sees("Your vault is ready");

  await drop(tab, { Taxes: { Bills: Object.fromEntries(scans.map((name) => [name, `text of ${name}`])) } });
  await tab.sees("12 files are stored");
  expect(calls.filter((call) => call === "PutIndex").length).toBeLessThan(6);
  await chooseFolder(tab, "taxes", { "scan 1.txt": "loose", ".Trashes": { config: "x" } });
  await tab.sees("The file is stored");
  await tab.sees("Folder · 13 items");
  await tab.inspect("folders");
  await open(tab, "Taxes");
  await open(tab, "Bills");
  await eventually(() => rowsOf(tab)).toEqual(scans);
  await tab.inspect("folder");

  await vault.refresh();
  const shared = vault.list().find(({ card }) => card.name === "scan 2.txt")!;
  await vault.shares.share(shared, await vault.contacts.add("Ben", await ben.contacts.invitation()), WORDS, tomorrow());
  calls.length = 0;
  await tab.press("Select");
  await tick("scan 1.txt");
  await tick("scan 10.txt", ["Shift"]);
  await tab.sees("10 selected");
  await tab.inspect("selection");
  await tab.press("Delete");
  await tab.sees("You share 1 of these 10 items");
  await tab.inspect("trash-shared");
  await tab.press("Delete");
  await eventually(() => rowsOf(tab)).toEqual(scans.slice(10));
  await tab.press("Undo");
  await eventually(() => rowsOf(tab)).toEqual(scans);

  await tab.page.goBack();
  await tab.seesHeading("Taxes");
  await tab.fill("Search", "Bills scan 11");
  await eventually(() => rowsOf(tab)).toEqual(["scan 11.txt"]);
  await open(tab, "scan 11.txt");
  await fromMenu(tab, "Rename");
  await tab.fill("Name", "Lease");
  await tab.press("Save");
  await tab.seesHeading("Lease");
  expect(await downloaded(tab, "Download")).toEqual({ name: "Lease.txt", content: Buffer.from("text of scan 11.txt") });
  await tab.press("Share");
  await tab.sees("The reader sees its former name: scan 11.txt");
  await tab.press("Cancel");
  await fromMenu(tab, "Move");
  await tab.press("One folder up");
  await tab.press("New folder");
  await tab.fill("New folder", "Flat");
  await tab.inspect("move");
  await tab.press("Move here");
  await tab.press("Flat");
  await tab.fill("Search", "");
  await tab.press("Rename this folder");
  await tab.fill("Name of the folder", "a/b");
  await tab.sees("cannot have a slash");
  await tab.fill("Name of the folder", "Home");
  await tab.press("Save");
  await tab.seesHeading("Home");

  await tab.press("Taxes");
  await open(tab, "Bills");
  await tab.press("Delete this folder");
  await tab.seesHeading("Taxes");
  await tab.press("Trash (11)");
  await tab.press("Select");
  await tick("scan 12.txt");
  await tab.inspect("trash-selection");
  await tab.press("Restore");
  await tab.sees("1 item restored");
  await tab.inspect("trash");
  await tab.press("Empty the trash");
  await tab.sees("Delete 10 items for good?");
  await tab.press("Delete for good");
  await tab.sees("The trash is empty");

  await vault.refresh();
  const onOtherDevice = await VaultFolders.open(vault);
  const paths = onOtherDevice.list().map(({ folder, name }) => `${folder}/${name}`);
  expect(paths.sort()).toEqual(["Taxes/Bills/scan 12.txt", "Taxes/Home/Lease", "Taxes/scan 1.txt"]);
  expect([vault.list().length, calls.includes("Upload")]).toEqual([3, false]);
  const { entries } = await (await tab.page.context().newCDPSession(tab.page)).send("Page.getNavigationHistory");
  expect(entries.map(({ url, title }) => url + title).join()).not.toMatch(/Taxes|Flat|Lease/);

  await tab.press("Activity");
  await tab.sees("You stored Lease");
  await tab.press("My items");
  await onOtherDevice.edit([{ kind: "moveFolder", path: "Taxes", to: "Papers" }]);
  await tab.page.evaluate("dispatchEvent(new Event('online'))");
  await eventually(() => rowsOf(tab)).toEqual(["Papers"]);
});
