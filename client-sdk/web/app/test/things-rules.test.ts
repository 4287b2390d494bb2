import { expect, test } from "vitest";
import { FreeNames, tidy } from "../src/engine/things/names.js";
import { dayOf, displayOf, MIB, textOf } from "../src/parts/things/content.js";
import { searchIn } from "../src/screens/things/search.js";

test.each([
  ["image/png", 1, "picture"],
  ["Text/Plain ; charset=utf-8", 1, "text"],
  ["image/svg+xml", 1, "none"],
  ["text/html", 1, "none"],
  ["text/html;image/png", 1, "none"],
  ["image/png,text/html", 1, "none"],
  ["image/png", 26 * MIB, "tooLarge"],
  ["text/plain", MIB, "tooLarge"],
  ["image/png", 0, "empty"],
])("Display_%s_Of%iBytes_Is_%s", (type, size, display) => {
  expect(displayOf(type, size)).toBe(display);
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

test("Search_WordsInAnyOrderCaseOrAccent_FindsFactsFirst", () => {
  const item = (name: string, file?: string) => ({
    id: name,
    version: 1,
    size: 1,
    changed: new Date(),
    card: { name, file, type: "text/plain" },
  });
  const find = searchIn([item("Alte Straße", "lease.txt"), item("Café"), item("Neue Straße")]);

  const found = ["STRASSE", "cafe\u0301 ", "lease alte", ".*"].map((typed) => find(typed).map(({ id }) => id));

  expect(found).toEqual([["Neue Straße", "Alte Straße"], ["Café"], ["Alte Straße"], []]);
});
