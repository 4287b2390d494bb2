// Stage: web-rest
/** Many small files share a Change. */
import type { Route } from "playwright-core";
import { expect, test } from "vitest";
import { VaultFolders } from "../../sdk/src/entries/folders.js";
import { Person } from "../../sdk/test/harness/person.js";
import { tomorrow, WORDS } from "../../sdk/test/vault/people.js";
import { useApp } from "./harness/app.js";
import { choose, chooseFolder, contentsOf, downloaded, drop, eventually, file, fromMenu, open, rowsOf } from "./harness/items.js";

const app = useApp();

test("Drop_TheAnswerToItsChangeIsLost_StoresEachFileOnceInItsFolder", async () => {
  const person = new Person();
  const vault = await person.settleIn();
  const tab = await (await app.newDevice()).enter(person);
  const profile = tab.page.context();
  let changes = 0;
  profile.on("request", (request) => (changes += Number(request.url().endsWith("/Change"))));
  await tab.sees("Your vault is ready");
  await profile.route("**/*/Open", (route) => (changes > 0 ? route.abort() : route.continue()));

  // Name and size do not tell these two apart.
  await drop(tab, { one: { "notes.txt": "1" }, two: { "notes.txt": "2" } });
  await tab.sees("Your vault does not answer");
  await tab.sees("0 of 2 stored");
  expect(changes).toBe(1);
  await profile.unrouteAll();
  await tab.page.evaluate("dispatchEvent(new Event('online'))");
  await tab.sees("2 files are stored");

  await vault.refresh();
  const filed = (await VaultFolders.open(vault)).list();
  const found = await Promise.all(filed.map(async ({ id, folder }) => `${folder}: ${await (await vault.get(id)).data.text()}`));
  expect([found.sort(), changes]).toEqual([["one: 1", "two: 2"], 1]);
});

test("Folder_WithFilesThatAreOnlyInICloud_NamesThemAndStoresTheOthers", async () => {
  const person = new Person();
  const vault = await person.settleIn();
  const tab = await (await app.newDevice()).enter(person);
  await tab.sees("Your vault is ready");

  await chooseFolder(tab, "Papers", { "will.txt": "mine", ".deed.pdf.icloud": "stub", ".Trashes": { ".a.icloud": "stub" } });
  await tab.sees("One file was not added");
  await tab.sees("Papers/deed.pdf");
  await tab.sees("The file is stored");
  await tab.inspect("only-in-icloud");
  await drop(tab, { Taxes: { 2024: { ".return.pdf.icloud": "stub" } }, ".lease.pdf.icloud": "stub" });

  await tab.sees("2 files were not added");
  await tab.sees("Taxes/2024/return.pdf");
  expect(await contentsOf(vault)).toEqual({ "will.txt": "mine" });
});

test("Folder_UploadedAgain_SkipsOnlyEqualContentsAndAsksOnceAboutTheOthers", async () => {
  const person = new Person();
  const vault = await person.settleIn();
  const tab = await (await app.newDevice()).enter(person);
  const profile = tab.page.context();
  const long = "x".repeat(1_100_000);
  const papers = { "Büro.txt": "rent", "empty.txt": "", "film.mp4": `${long}1`, "will.txt": "mine", old: { "will.txt": "hers" } };
  async function stored(): Promise<string[]> {
    await vault.refresh();
    const lines = (await VaultFolders.open(vault)).list().map(async ({ id, folder, name, version }) => {
      return `${folder}/${name} v${version} ${(await (await vault.get(id)).data.text()).replace(long, "")}`.trim();
    });
    return (await Promise.all(lines)).sort();
  }
  await tab.sees("Your vault is ready");
  await drop(tab, { Papers: { ...papers, "THUMBS.DB": "litter", "~$will.docx": "litter" } });
  await tab.sees("5 files are stored");

  // Both changes keep the size. The app cannot compare at first, and must not skip anything then.
  const { "Büro.txt": rent, ...others } = papers;
  const changed = { ...others, "Bu\u0308ro.txt": rent, "film.mp4": `${long}2`, "will.txt": "ours", "new.txt": "new" };
  await profile.route("**/*/Read", (route) => route.abort());
  await chooseFolder(tab, "Papers", { ...changed, "desktop.ini": "litter" });
  await tab.sees("Your vault does not answer");
  await tab.sees("1 of 6 stored");
  await profile.unrouteAll();
  await tab.page.evaluate("dispatchEvent(new Event('online'))");
  await tab.sees("2 files differ from those in your vault");
  await tab.sees("Papers/film.mp4");
  await tab.inspect("changed-files");
  await tab.press("Store as new version");
  await tab.sees("3 files are stored. Skipped 3 files that you have already");
  const all = ["Büro.txt v1 rent", "empty.txt v1", "film.mp4 v2 2", "new.txt v1 new", "old/will.txt v1 hers", "will.txt v2 ours"];
  expect(await stored()).toEqual(all.map((line) => `Papers/${line}`));

  // Another device changes an item, and this tab has not heard of that.
  await open(tab, "Papers");
  const { id, card } = vault.list().find(({ card }) => card.name === "new.txt")!;
  await vault.putVersion(id, "wen", card);
  await choose(tab, "Add files", file("new.txt", "new"));
  await tab.press("Keep both");
  await tab.sees("The file is stored");
  await choose(tab, "Add files", file("new.txt", "new"));
  await tab.sees("Skipped 1 file that you have already");
  await tab.seesNoMore("Transfers");
  await choose(tab, "Add files", file("will.txt", "unwanted"));
  await tab.press("Skip");
  await tab.seesNoMore("Transfers");
  await choose(tab, "Add files", file("Thumbs.db", "picked"));
  await tab.sees("The file is stored");

  await open(tab, "old");
  await open(tab, "will.txt");
  await fromMenu(tab, "Move");
  await tab.press("One folder up");
  await tab.press("Move here");
  await tab.sees("Moved. A name was taken, so that item is now “will (2).txt”");
  await tab.inspect("numbered");
  await fromMenu(tab, "Delete");
  await choose(tab, "Add files", file("will (2).txt", Buffer.from("c4eee3eee2eef020e0f0e5ede4fb", "hex"), "text/plain"));
  await tab.sees("The file is stored");
  await tab.fill("Search", "will");
  await open(tab, "will (2).txt", "In the trash");
  await tab.press("Restore");
  await tab.seesHeading("will (2) (2).txt");

  await tab.press("Papers");
  await open(tab, "will (2).txt");
  await tab.sees("This text is not saved as UTF-8");
  await tab.inspect("not-utf8");
  const name = "Договор аренды ".repeat(8).trim();
  await fromMenu(tab, "Rename");
  await tab.fill("Name", name);
  await tab.press("Save");
  await tab.seesHeading(name);
  expect((await downloaded(tab, "Download")).name).toBe(`${name}.txt`);

  const atEnd = ["Thumbs.db v1 picked", "new (2).txt v1 new", "new.txt v2 wen", "will (2) (2).txt v1 hers", "will.txt v2 ours"];
  expect(await stored()).toEqual(expect.arrayContaining(atEnd.map((line) => `Papers/${line}`)));
  expect(vault.list()).toHaveLength(9);
});

test("Drop_OneFileIsCancelledWhileSharedIsOpen_StoresTheOthersAndReadsNoHistory", async () => {
  const person = new Person("anna");
  const [anna, ben] = await Promise.all([person.settleIn(), new Person("ben").settleIn()]);
  const reader = await anna.contacts.add("Ben", await ben.contacts.invitation());
  await anna.shares.share(await anna.put("1 Mill Lane", { name: "Address" }), reader, WORDS, tomorrow());
  const tab = await (await app.newDevice()).enter(person);
  const profile = tab.page.context();
  const uploads: Route[] = [];
  await tab.sees("Address");
  await profile.route("**/*/Upload", (route) => void uploads.push(route));
  await drop(tab, { "a.txt": "a", "b.txt": "b", "c.txt": "c" });
  await eventually(() => uploads.length).toBe(3);

  // The screen reads the history when it opens, and again after its refresh.
  let [histories, letRefresh] = [0, () => {}];
  const mayRefresh = new Promise<void>((resolve) => (letRefresh = resolve));
  await profile.route("**/*/Open", (route) => mayRefresh.then(() => route.continue()));
  profile.on("request", (request) => (histories += Number(request.url().endsWith("/History"))));
  await tab.press("Shared");
  await tab.sees("Not read");
  letRefresh();
  await eventually(() => histories).toBe(2);

  await tab.press("Cancel b.txt");
  await tab.seesNoMore("b.txt");
  await Promise.allSettled(uploads.map((route) => route.continue()));
  await tab.sees("2 files are stored");
  await tab.press("My items");

  await eventually(() => rowsOf(tab)).toEqual(["Address", "a.txt", "c.txt"]);
  expect(await contentsOf(anna)).toEqual({ Address: "1 Mill Lane", "a.txt": "a", "c.txt": "c" });
  expect(histories).toBe(2);
});
