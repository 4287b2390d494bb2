// Stage: web-rest
import { randomBytes } from "node:crypto";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Route } from "playwright-core";
import { expect, test } from "vitest";
import { makeRoot } from "../../sdk/src/entries/new-key.js";
import { storeIndex } from "../../sdk/test/folders/store-index.js";
import { Person } from "../../sdk/test/harness/person.js";
import { APP } from "../../sdk/test/harness/servers.js";
import { custody, realm } from "../../sdk/test/harness/user.js";
import { useApp } from "./harness/app.js";
import { choose, contentsOf, downloaded, drop, eventually, file, fromMenu, open, PASSPORT, rowsOf } from "./harness/items.js";

const app = useApp();

test("Items_APassportAndFacts_AreStoredShownChangedFoundAndDeleted", async () => {
  const [person, root] = [new Person(), makeRoot("custodians")];
  const vault = await person.settleIn(root);
  const tab = await (await app.newDevice()).enter(person);
  await tab.sees("Your vault is ready");
  await tab.inspect("items-empty");

  await choose(tab, "Add files", file("IMG_0042.png", PASSPORT, "image/png"));
  await tab.sees("The file is stored");
  await fromMenu(tab, "Add a fact");
  await tab.press("Date of birth");
  await tab.fill("Date", "1990-04-17");
  await tab.inspect("add-fact");
  await tab.press("Save");
  await open(tab, "IMG_0042.png");
  await eventually(() => tab.page.getByAltText("IMG_0042.png").evaluate((image: HTMLImageElement) => image.naturalWidth)).toBe(480);

  const home = await person.home();
  const command = (...words: string[]) => custody(home, ["vault", ...words, "--vault", join(realm.folder, "vault.json"), "--root", "root"]);
  await writeFile(join(home, "root"), root);
  await command("get", "IMG_0042.png", "--out", "back.png");
  expect(await readFile(join(home, "back.png"))).toEqual(PASSPORT);
  await command("put", "--text", "Königstraße 1", "--name", "Büro");

  await fromMenu(tab, "Rename");
  await tab.fill("Name", "Passport");
  await tab.press("Save");
  await tab.seesHeading("Passport");
  await tab.inspect("item-picture");
  expect(await downloaded(tab, "Download")).toEqual({ name: "Passport.png", content: PASSPORT });

  await tab.page.goBack();
  await fromMenu(tab, "Add a fact");
  expect(await tab.control("Date of birth").count()).toBe(0);
  await tab.fill("What is it?", "Tax number");
  await tab.fill("Details", "12 345");
  await tab.press("Save");
  await eventually(() => rowsOf(tab)).toEqual(["Büro", "Date of birth", "Tax number", "Passport"]);
  await tab.inspect("items");
  await tab.fill("Search", "nothing such");
  await tab.sees("Nothing found");
  await tab.fill("Search", " BURO");
  await eventually(() => rowsOf(tab)).toEqual(["Büro"]);

  await open(tab, "Büro");
  await tab.sees("Königstraße 1");
  await fromMenu(tab, "Edit");
  await tab.fill("Details", "Marktplatz 2");
  await tab.press("Save");
  await tab.seesHeading("Earlier versions");
  await tab.sees("Marktplatz 2");
  await tab.inspect("item-fact");
  await tab.press("Share");
  await tab.page.getByRole("dialog", { name: /Büro/ }).press("Escape");
  await tab.press("Show version 1");
  await tab.sees("Königstraße 1");
  await tab.press("Close");
  expect(await downloaded(tab, "Download version 1")).toEqual({ name: "Büro.txt", content: Buffer.from("Königstraße 1") });
  await tab.press("Bring back version 1");
  await tab.sees("Königstraße 1");
  await tab.press("Delete version 1");
  await tab.press("Delete");
  await tab.press("Delete version 2");
  await tab.press("Delete");
  await tab.seesNoMore("Earlier versions");

  await tab.page.goBack();
  await tab.fill("Search", "img");
  await open(tab, "Passport");
  await fromMenu(tab, "Delete");
  await eventually(() => rowsOf(tab, "In the trash")).toEqual(["Passport"]);
  expect(await rowsOf(tab)).toEqual([]);
  await tab.inspect("search-trash");
  await tab.press("Trash (1)");
  await open(tab, "Passport", "Trash");
  await tab.sees("This is in the trash");
  await tab.inspect("item-trashed");
  await tab.press("Delete for good");
  await tab.press("Delete for good");
  await tab.sees("The trash is empty");
  expect(await contentsOf(vault)).toEqual({ Büro: "Königstraße 1", "Date of birth": "1990-04-17", "Tax number": "12 345" });
  expect(vault.listOldVersions()).toEqual([]);
});

test("Drop_HostileEmptyAndLikeNamedFiles_AreStoredAndNeverRun", async () => {
  const person = new Person();
  const vault = await person.settleIn();
  const tab = await (await app.newDevice()).enter(person);
  const name = `<img src=x onerror=alert(1)>\u202e${"w".repeat(200)}`;
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"><text>Displayed</text></svg>`;
  await vault.put(svg, { name, type: "image/png", file: "x.png" });
  await tab.sees("Your vault is ready");

  await drop(tab, {
    "page.html": "<h1>Displayed</h1>",
    "logo.svg": svg,
    trip: { "empty.txt": "", ".DS_Store": "x", day: { "notes.txt": "<b>bold</b>" } },
  });
  await tab.sees("4 files are stored");
  await choose(tab, "Add files", file("page.html", "another"));
  await tab.press("Keep both");
  await tab.sees("page (2).html");
  await drop(tab, { hollow: {} });
  await tab.sees("That folder has no files");
  await eventually(() => rowsOf(tab)).toEqual(["trip", name, "logo.svg", "page (2).html", "page.html"]);
  await tab.inspect("items-hostile");

  for (const [item, shown] of [
    ["page.html", "HTML files cannot be shown"],
    ["logo.svg", "SVG files cannot be shown"],
    ["notes.txt", "<b>bold</b>"],
    ["empty.txt", "This is empty"],
    [name, "This picture cannot be shown"],
  ] as const) {
    await tab.fill("Search", item);
    await open(tab, item);
    await tab.sees(shown);
    expect(await tab.page.locator("main :is(img, iframe, object, embed, b), :text('Displayed')").count()).toBe(0);
    await (item === name ? tab.inspect("item-hostile") : tab.page.goBack());
  }
});

test("Upload_BrokenOffByTheNetworkAndAReload_GoesOnAndAsksAboutAnOutdatedOne", async () => {
  const person = new Person();
  const vault = await person.settleIn();
  const scan = await vault.put("first", { name: "Scan", file: "scan.pdf" });
  const tab = await (await app.newDevice()).enter(person);
  const profile = tab.page.context();
  const large = randomBytes(550_000).toString("hex");
  const [uploads, answers] = ["**/*/Upload", "**/*/Open"];
  const backOnline = () => tab.page.evaluate("dispatchEvent(new Event('online'))");

  // The first piece arrives, and the second hangs.
  let pieces = 0;
  await profile.route(uploads, (route) => (pieces++ === 0 ? route.continue() : undefined));
  await choose(tab, "Add files", file("film.mp4", large));
  await eventually(() => pieces).toBe(2);
  await choose(tab, "Add files", file("mistake.txt", "x"));
  await tab.press("Shared");
  await tab.sees("Uploading");
  await tab.inspect("transfers");
  await tab.press("Cancel mistake.txt");
  await tab.page.reload();
  await profile.unroute(uploads);
  await tab.unlock();
  await tab.sees("The file is stored");

  await tab.press("My items");
  await open(tab, "Scan");
  await profile.route(uploads, (route) => route.abort());
  await choose(tab, "New version", file("scan.pdf", large));
  await tab.sees("Your vault does not answer");
  await vault.putVersion(scan.id, "second", scan.card);
  await profile.unroute(uploads);
  await backOnline();
  await tab.sees("Another version was stored meanwhile");
  await tab.inspect("transfer-outdated");
  await tab.press("Store it");
  await tab.sees("Version 2");

  // A renaming beside an upload keeps the new name and the new content.
  const rename = async (name: string) => {
    await fromMenu(tab, "Rename");
    await tab.fill("Name", name);
    await tab.press("Save");
    await tab.seesHeading(name);
  };
  await rename("Draft");
  const held = new Promise<Route>((resolve) => void profile.route(uploads, resolve, { times: 1 }));
  await choose(tab, "New version", file("scan.pdf", "last"));
  const upload = await held;
  await rename("Scan");
  await upload.continue();
  await tab.sees("Version 3");
  await tab.seesNoMore("Transfers");
  await tab.seesHeading("Scan");

  // The vault stores a small file, and the app does not learn that.
  await tab.page.goBack();
  await profile.route(answers, (route) => route.abort());
  await choose(tab, "Add files", file("note.txt", "once"));
  await tab.sees("It may still have worked");
  await profile.unroute(answers);
  await backOnline();
  await tab.seesNoMore("Transfers");
  await eventually(() => rowsOf(tab)).toEqual(["film.mp4", "note.txt", "Scan"]);

  pieces = 0;
  await profile.route(uploads, () => void pieces++);
  await choose(tab, "Add files", file("unwanted.mp4", large));
  await eventually(() => pieces).toBe(1);
  await tab.press("Cancel unwanted.mp4");
  await eventually(() => tab.page.evaluate(countEncryptedCopies)).toBe(0);
  expect(await contentsOf(vault)).toEqual({ "film.mp4": large, "note.txt": "once", Draft: "last" });
  expect(vault.list()).toHaveLength(3);
});

test("Form_WithAnIndexOfALaterReleaseTheLoginEndsAndAnotherTabChangesTheItem_LosesNothing", async () => {
  const person = new Person();
  const vault = await person.settleIn();
  await storeIndex(vault, '{"v":2}');
  const tab = await (await app.newDevice()).enter(person);
  await fromMenu(tab, "Add a fact");
  await tab.press("Address");
  await tab.fill("Details", "1 Mill Lane\nYork");
  await tab.page.evaluate(forgetLogin);
  await tab.press("Save");
  await tab.sees("Your sign-in has ended");
  const [signingIn] = await Promise.all([tab.page.context().waitForEvent("page"), tab.press("Sign in again")]);
  await signingIn.waitForEvent("close");
  await tab.press("Save");
  await open(tab, "Address");
  await tab.sees("1 Mill Lane");

  const other = await app.beside(tab);
  await other.page.goto(tab.page.url());
  await other.unlock();
  await fromMenu(tab, "Delete");
  await fromMenu(other, "Edit");
  await other.fill("Details", "2 High Street");
  await other.press("Save");
  await tab.sees("2 High Street");
  await tab.press("Delete");
  await tab.sees("Another device or tab has changed this");
  expect(await contentsOf(vault)).toEqual({ Address: "2 High Street" });

  await other.page.goto(`${APP}/#/things`);
  await drop(other, { trip: { "notes.txt": "x" } });
  await open(other, "trip/notes.txt");
  await fromMenu(other, "Rename");
  await other.fill("Name", "Notes");
  await other.press("Save");
  await other.seesHeading("Earlier versions");
  await other.press("More");
  await eventually(() => other.page.getByRole("menuitem").allInnerTexts()).toEqual(["Rename", "New version", "Delete"]);
  expect(await contentsOf(vault)).toEqual({ Address: "2 High Street", Notes: "x" });
});

test("Fact_ThatIsNotUtf8_IsDownloadedAndRenamedButNotEdited", async () => {
  const [person, latin1] = [new Person(), Buffer.from("Köln", "latin1")];
  const vault = await person.settleIn();
  await vault.put(latin1, { name: "Town", type: "text/plain" });
  const tab = await (await app.newDevice()).enter(person);
  await open(tab, "Town");
  await tab.sees("its letters could look wrong here");

  await fromMenu(tab, "Edit");
  await tab.sees("editing it here could damage its letters");
  expect(await tab.page.getByRole("dialog").getByRole("textbox").count()).toBe(0);
  await tab.inspect("edit-not-utf8");
  await tab.press("Rename");
  await tab.fill("Name", "City");
  await tab.press("Save");

  await tab.seesHeading("City");
  expect((await downloaded(tab, "Download")).content).toEqual(latin1);
});

test("List_TenThousandItems_DrawsFewRowsAndReachesAll", async () => {
  const person = new Person();
  await (await person.settleIn()).put("x", { name: "Many" });
  const tab = await app.newDevice();
  await tab.page.addInitScript(multiplyTheList);
  await tab.enter(person);
  const focused = () => tab.page.locator("li:has(a:focus)").getAttribute("aria-posinset");

  await tab.sees("10,000 items");
  await tab.control("Select").press("Tab");
  await tab.page.keyboard.press("End");
  await eventually(focused).toBe("10000");
  await tab.sees("Item 9995");
  await tab.page.evaluate("scrollTo(0, document.body.scrollHeight / 2)");
  await tab.sees("Item 5000");
  expect((await rowsOf(tab)).length).toBeLessThan(50);
  await tab.page.keyboard.press("Shift+Tab");
  await eventually(focused).toBe("9999");
  await tab.page.keyboard.press("Enter");
  await tab.sees("This is not in your vault");
  await tab.page.goBack();
  await eventually(focused).toBe("9999");
  await tab.fill("Search", "7777 item");
  await eventually(() => rowsOf(tab)).toEqual(["Item 7777"]);
});

/** Storing so many would take minutes. So the page gets copies of the one item in the worker's list. */
function multiplyTheList(): void {
  window.MessageChannel = class extends MessageChannel {
    constructor() {
      super();
      this.port1.addEventListener("message", ({ data }) => {
        const [one] = JSON.parse(data?.value?.slices?.[0] ?? "[]");
        if (one?.card?.name === "Many") {
          const copy = (at: number) => ({ ...one, id: `id${at}`, name: `Item ${at}` });
          data.value.slices = [0, 5000].map((start) => JSON.stringify(Array.from({ length: 5000 }, (_, at) => copy(start + at))));
        }
      });
    }
  };
}

async function countEncryptedCopies(): Promise<number> {
  const accounts = await Array.fromAsync((await navigator.storage.getDirectory()).values());
  return (await Promise.all(accounts.map((account) => Array.fromAsync((account as FileSystemDirectoryHandle).keys())))).flat().length;
}

function forgetLogin(): Promise<unknown> {
  return new Promise((resolve) => {
    const opening = indexedDB.open("custodian-login");
    opening.onsuccess = () =>
      (opening.result.transaction("logins", "readwrite").objectStore("logins").clear().onsuccess = () => resolve(0));
  });
}
