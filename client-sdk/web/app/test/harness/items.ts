/** What a person does on the screen "My items". */
import { mkdir, mkdtemp, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { crc32, deflateSync } from "node:zlib";
import { expect } from "vitest";
import type { VaultClient } from "../../../sdk/src/entries/vault.js";
import { realm } from "../../../sdk/test/harness/user.js";
import type { Tab } from "./tab.js";

interface Folder {
  readonly [name: string]: string | Folder;
}

/** A grey PNG, 480 pixels wide and 320 high. */
export const PASSPORT = Buffer.concat([
  Buffer.from("89504e470d0a1a0a", "hex"),
  chunk("IHDR", Buffer.from("000001e0000001400800000000", "hex")),
  chunk("IDAT", deflateSync(Buffer.alloc(481 * 320, Buffer.from([0, ...Array(480).fill(170)])))),
  chunk("IEND", Buffer.alloc(0)),
]);

function chunk(kind: string, content: Buffer): Buffer {
  const whole = Buffer.concat([Buffer.alloc(4), Buffer.from(kind), content, Buffer.alloc(4)]);
  whole.writeUInt32BE(content.length);
  whole.writeUInt32BE(crc32(whole.subarray(4, -4)), whole.length - 4);
  return whole;
}

/** Reads again and again, until the expectation holds. */
export function eventually<T>(read: () => T) {
  return expect.poll(read, { timeout: Number(process.env.TESTS_PATIENCE_S ?? 200) * 1000, interval: 100 });
}

export function file(name: string, content: string | Buffer, mimeType = "application/octet-stream") {
  return { name, mimeType, buffer: Buffer.from(content) };
}

/** The button that opens the menu with each action. */
const MENUS: Record<string, string> = Object.fromEntries([
  ...["Add files", "Take a photo", "Add a fact", "Upload a folder", "New folder"].map((action) => [action, "Add"]),
  ...["Edit", "Rename", "Move", "New version", "Delete"].map((action) => [action, "More"]),
]);

/** Opens the menu of the list or of an item, and presses an action in it. */
export async function fromMenu(tab: Tab, action: string): Promise<void> {
  await tab.press(MENUS[action]!);
  await tab.page.getByRole("menuitem", { name: action, exact: true }).click();
}

type Chosen = ReturnType<typeof file> | string;

/** Presses a button or a menu's action, and answers the browser's dialog with a file or its path. */
export async function choose(tab: Tab, name: string, chosen: Chosen, { isInMenu = name in MENUS } = {}): Promise<void> {
  const [chooser] = await Promise.all([tab.page.waitForEvent("filechooser"), isInMenu ? fromMenu(tab, name) : tab.press(name)]);
  await chooser.setFiles(chosen);
}

/** Writes files and folders to the disk, and drags them onto the page. */
export async function drop({ page }: Tab, dropped: Folder): Promise<void> {
  const place = await mkdtemp(join(realm.folder, "drop-"));
  await write(place, dropped);
  const data = { items: [], files: Object.keys(dropped).map((name) => join(place, name)), dragOperationsMask: 1 };
  const browser = await page.context().newCDPSession(page);
  for (const type of ["dragEnter", "dragOver", "drop"] as const) {
    await browser.send("Input.dispatchDragEvent", { type, x: 600, y: 400, data });
  }
}

/** Writes a folder to the disk, and adds it from the menu. */
export async function chooseFolder(tab: Tab, name: string, folder: Folder): Promise<void> {
  const place = join(await mkdtemp(join(realm.folder, "chosen-")), name);
  await write(place, folder);
  await choose(tab, "Upload a folder", place);
}

async function write(place: string, folder: Folder): Promise<void> {
  await mkdir(place, { recursive: true });
  for (const [name, content] of Object.entries(folder)) {
    await (typeof content === "string" ? writeFile(join(place, name), content) : write(join(place, name), content));
  }
}

/** The names in the rows that are drawn. */
export function rowsOf({ page }: Tab, list = "My items"): Promise<string[]> {
  return page.getByRole("list", { name: list }).locator("bdi").allTextContents();
}

export async function open(tab: Tab, name: string, list = "My items"): Promise<void> {
  await tab.page.getByRole("list", { name: list }).getByRole("link").filter({ hasText: name }).click();
  await tab.seesHeading(name);
}

export async function downloaded(tab: Tab, button: string): Promise<{ name: string; content: Buffer }> {
  const [download] = await Promise.all([tab.page.waitForEvent("download"), tab.press(button)]);
  return { name: download.suggestedFilename(), content: await readFile(await download.path()) };
}

/** What the vault has now: each newest content as text, by its name. */
export async function contentsOf(vault: VaultClient): Promise<Record<string, string>> {
  await vault.refresh();
  const read = async (id: string) => Buffer.from(await (await vault.get(id)).data.arrayBuffer()).toString();
  return Object.fromEntries(await Promise.all(vault.list().map(async ({ id, card }) => [card.name, await read(id)])));
}
