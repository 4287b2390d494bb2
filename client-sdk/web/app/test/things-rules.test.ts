import { expect, test } from "vitest";
import { FreeNames, tidy } from "../src/engine/things/names.js";
import { dayOf, displayOf, formatOf, MIB, textOf } from "../src/parts/things/content.js";
import { folderEntries, ORDERS, outermost, searchIn, sorted } from "../src/screens/things/entries.js";

test.each([
  ["image/png", 1, "picture"],
  ["Text/Plain ; charset=utf-8", 1, "text"],
  ["image/svg+xml", 1, "none"],
  ["text/html", 1, "none"],
  ["text/html;image/png", 1, "none"],
  ["image/png,text/html", 1, "none"],
  ["image/png", 26 * MIB, "tooLarge"],
  ["text/plain", MIB, "tooLarge"],
  ["Application/PDF", 32 * MIB, "pdf"],
  ["application/pdf", 33 * MIB, "tooLarge"],
  ["image/png", 0, "empty"],
])("Display_%s_Of%iBytes_Is_%s", (type, size, display) => {
  expect(displayOf(type, size)).toBe(display);
});

test.each([
  ["image/heic", "IMG_1.heic", "HEIC"],
  ["", "old.7z", "7Z"],
  ["image/svg+xml", "Logo", "SVG"],
  ["application/octet-stream", "Taxes 12.2026", undefined],
  ["x/<b>", "a.\u202efdp", undefined],
])("Format_%s_Named_%s_Is_%s", (type, name, format) => {
  expect(formatOf(type, name)).toBe(format);
});

test("Text_InEachUsualEncoding_IsTheSame", () => {
  const files = [Buffer.from("Köln"), Buffer.from("\ufeffKöln"), Buffer.from("\ufeffKöln", "utf16le"), Buffer.from("Köln", "latin1")];

  expect(files.map(textOf)).toEqual(["Köln", "Köln", "Köln", "Köln"]);
});

test("Day_OnlyOneThatExists_IsADate", () => {
  expect(["1990-04-17", "1990-02-30", "1990-04", "17"].map((text) => dayOf(text)?.getDate())).toEqual([
    17,
    undefined,
    undefined,
    undefined,
  ]);
});

test("Name_TooLongBrokenOrBlank_BecomesOneThatTheVaultTakes", () => {
  expect([" a\r\nb ", "\ud800", `a${"😀".repeat(600)}`].map(tidy)).toEqual(["a b", "?", `a${"😀".repeat(449)}`]);
});

test("Name_TakenInAnyCase_GetsTheNextNumber", () => {
  const names = new FreeNames(["Scan.PDF", ".env", "Bu\u0308ro"]);

  expect(["scan.pdf", "scan.pdf", ".env", "Büro"].map((name) => names.take(name))).toEqual([
    "scan (2).pdf",
    "scan (3).pdf",
    ".env (2)",
    "Büro (2)",
  ]);
});

function item(name: string, file?: string, folder = "", size = 1) {
  return { id: name, name, folder, version: 1, size, changed: new Date(100 - size), card: { name: "former", file, type: "text/plain" } };
}

test("Search_WordsInAnyOrderCaseOrAccent_FindsNamesFilesAndFolders", () => {
  const find = searchIn([item("Alte Straße", "lease.txt"), item("Café"), item("Neue Straße", undefined, "Flat")]);

  const found = ["STRASSE", "cafe\u0301 ", "lease alte", ".*", "flat str", "flat"].map((typed) => find(typed).map(({ id }) => id));

  expect(found).toEqual([["Alte Straße", "Neue Straße"], ["Café"], ["Alte Straße"], [], ["Neue Straße"], []]);
});

test("Order_EachOne_HasFoldersFirstAndCountsNumbersInNames", () => {
  const things = [item("scan 10", "f", "", 3), item("Scan 2", "f", "", 2), item("Tax number")];
  const all = [...things, ...folderEntries([{ id: "z", path: "z" }], [])];

  expect(
    ORDERS.map((order) =>
      sorted(all, order, "en")
        .map(({ name }) => name)
        .join(),
    ),
  ).toEqual(["z,Tax number,Scan 2,scan 10", "z,Tax number,Scan 2,scan 10", "z,scan 10,Scan 2,Tax number", "z,scan 10,Scan 2,Tax number"]);
});

test("Folder_WithOthersBelowIt_CountsAndTakesAlongAllInThem", () => {
  const things = [item("deep", "f", "a/b", 2), item("near", "f", "a", 3), item("beside", "f", "ab")];
  const folders = folderEntries(
    ["a", "a/b"].map((path) => ({ id: path, path })),
    things,
  );

  expect(folders).toMatchObject([
    { name: "a", count: 2, size: 5 },
    { name: "b", folder: "a", count: 1, size: 2 },
  ]);
  expect(outermost([...folders, ...things]).map(({ id }) => id)).toEqual(["a", "beside"]);
});
