// Stage: web-large
import { createHash, randomBytes } from "node:crypto";
import { appendFile, mkdtemp, rm } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { VaultFolders } from "../../sdk/src/entries/folders.js";
import { Person } from "../../sdk/test/harness/person.js";
import { realm } from "../../sdk/test/harness/user.js";
import { useApp } from "./harness/app.js";
import { choose, contentsOf, drop, open } from "./harness/items.js";

const app = useApp();

test("File_Of250MiB_GoesUpAndComesDownIntoTheChosenFile", async () => {
  const folder = await mkdtemp(join(realm.folder, "large-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  const hashes: string[] = [];
  while (hashes.length < 250) {
    const piece = randomBytes(1024 * 1024);
    hashes.push(createHash("sha256").update(piece).digest("hex"));
    await appendFile(join(folder, "film.mp4"), piece);
  }
  const person = new Person();
  const vault = await person.settleIn();
  onTestFinished(() => vault.refresh().then(() => vault.deleteAccount()));
  const tab = await (await app.newDevice()).enter(person);
  // No test can answer the browser's own dialog. It gives a file of the private file system instead.
  await tab.page.evaluate(`void (window.showSaveFilePicker = async ({ suggestedName }) =>
    (await navigator.storage.getDirectory()).getFileHandle(suggestedName, { create: true }))`);

  await choose(tab, "Add files", join(folder, "film.mp4"));
  await open(tab, "film.mp4");
  await tab.press("Download");
  await tab.sees("Downloading");
  await tab.seesNoMore("Transfers");

  expect(await tab.page.evaluate(hashEachMiB, "film.mp4")).toEqual(hashes);
});

test("Drop_AFolderOfTwoHundredFiles_StoresEachOnceInThatFolder", async () => {
  const person = new Person();
  const vault = await person.settleIn();
  const tab = await (await app.newDevice()).enter(person);
  const files = Object.fromEntries(Array.from({ length: 200 }, (_, at) => [`page ${at}.txt`, `text ${at}`]));
  await tab.sees("Your vault is ready");

  await drop(tab, { Scans: files });
  await tab.sees(/\d of 200 stored/);
  await tab.press("Contacts");
  await tab.seesNoMore("of 200 stored");

  expect(await contentsOf(vault)).toEqual(files);
  expect((await VaultFolders.open(vault)).list().map(({ folder }) => folder)).toEqual(Array(200).fill("Scans"));
});

async function hashEachMiB(name: string): Promise<string[]> {
  const saved = await (await (await navigator.storage.getDirectory()).getFileHandle(name)).getFile();
  const hashes: string[] = [];
  for (let at = 0; at < saved.size; at += 1024 * 1024) {
    const hash = await crypto.subtle.digest("SHA-256", await saved.slice(at, at + 1024 * 1024).arrayBuffer());
    hashes.push(Array.from(new Uint8Array(hash), (byte) => byte.toString(16).padStart(2, "0")).join(""));
  }
  return hashes;
}
