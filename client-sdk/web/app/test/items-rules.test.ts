import { VaultError, type VaultFailure } from "@custodian/client/vault";
import { expect, test } from "vitest";
import { tidy } from "../src/engine/items/names.js";
import { isAmong } from "../src/engine/items/repeats.js";
import { dayOf, displayOf, formatOf, MIB } from "../src/parts/items/content.js";
import { readText } from "../src/parts/items/text.js";
import { filesOfFolder } from "../src/screens/items/dropped.js";
import { folderEntries, ORDERS, outermost, searchIn, sorted } from "../src/screens/items/entries.js";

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

test.each(["Grüße aus Köln", "租赁合同\r\n第一条 🏠", "\ufffd", ""])("Text_InUtf8OrWithAByteOrderMark_IsRead: %j", async (text) => {
  const utf16 = () => Buffer.from(`\ufeff${text}`, "utf16le");

  for (const bytes of [Buffer.from(text), Buffer.from(`\ufeff${text}`), utf16(), utf16().swap16()]) {
    expect(await readText(new Blob([bytes]))).toBe(text);
  }
});

test.each([
  ["Latin-1", Buffer.from("Köln", "latin1")],
  ["UTF-8 that is cut off", Buffer.from("Договор").subarray(0, -1)],
  ["UTF-16 that is cut off", Buffer.from("\ufeffKöln", "utf16le").subarray(0, -1)],
  ["UTF-16 with half of a pair", Buffer.from("\ufeffa\ud83cb", "utf16le")],
  ["UTF-16 without a byte-order mark", Buffer.from("York", "utf16le")],
  ["UTF-32", Buffer.from("fffe000059000000", "hex")],
])("Text_InAnyOtherForm_IsNotRead: %s", async (_, bytes) => {
  expect(await readText(new Blob([bytes]))).toBeUndefined();
});

test("Folder_WithFilesOfTheSystem_LeavesOnlyThoseOut", () => {
  const litter = [
    "Thumbs.db",
    "a/THUMBS.DB",
    "ehthumbs.db",
    "Desktop.ini",
    ".DS_Store",
    "._a.pdf",
    "~$will.docx",
    "~WRL0001.tmp",
    "Icon\r",
    ".localized",
    ".~lock.will.odt#",
  ];
  const folders = ["__MACOSX/a.pdf", "$RECYCLE.BIN/a.pdf", "@eaDir/a.jpg/small.jpg", ".Trash-1000/a", ".Trash-1000/b"];
  const own = ["thumbs.db.txt", "my desktop.ini", "Icon", "~will.docx", "notes.tmp", ".env", ".git/config", ".trash/note.md"];
  const files = [...litter, ...folders, ...own].map((path) => Object.assign(new File([], path), { webkitRelativePath: `Papers/${path}` }));

  const found = filesOfFolder(files);

  expect(found.files.map(({ file }) => file.name)).toEqual(own);
  expect([...found.litter]).toEqual([...litter, "__MACOSX", "$RECYCLE.BIN", "@eaDir", ".Trash-1000"].map((path) => `Papers/${path}`));
});

test.each([
  [["ab", "cd"], true],
  [["ab", "cD"], false],
  [["Ab", "cd"], false],
  [["ab", "c"], false],
  [["ab", "cd", "e"], false],
  [[], false],
])("Comparison_OfAbcdWithThePieces_%j_Gives_%s", async (pieces, isSame) => {
  async function getVersion(_id: string, _version: number, { into }: { into: WritableStream<Uint8Array> }): Promise<void> {
    const writer = into.getWriter();
    await Promise.all(pieces.map((piece) => writer.write(Buffer.from(piece))));
  }

  expect(await isAmong(new Blob(["abcd"]), [item("stored")], { getVersion } as never, {})).toBe(isSame);
});

test("FileAgain_WhoseStoredItemIsDamaged_CountsAsChangedButNotWhileTheVaultIsAway", async () => {
  const compare = (failure: VaultFailure) => {
    const getVersion = () => Promise.reject(new VaultError(failure, "it fails"));
    return isAmong(new Blob([]), [item("stored")], { getVersion } as never, {});
  };

  expect(await compare("untrustworthy")).toBe(false);
  await expect(compare("unavailable")).rejects.toMatchObject({ failure: "unavailable" });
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

function item(name: string, file?: string, folder = "", size = 1) {
  return { id: name, name, folder, version: 1, size, changed: new Date(100 - size), card: { name: "former", file, type: "text/plain" } };
}

test("Search_WordsInAnyOrderCaseOrAccent_FindsNamesFilesAndFolders", () => {
  const find = searchIn([item("Alte Straße", "lease.txt"), item("Café"), item("Neue Straße", undefined, "Flat")]);

  const found = ["STRASSE", "cafe\u0301 ", "lease alte", ".*", "flat str", "flat"].map((typed) => find(typed).map(({ id }) => id));

  expect(found).toEqual([["Alte Straße", "Neue Straße"], ["Café"], ["Alte Straße"], [], ["Neue Straße"], []]);
});

test("Search_APathAsTheResultsShowIt_FindsItsFolderOrItem", () => {
  const folders = ["Taxes", "Taxes/2026", "Car", "Car/2026"].map((path) => ({ id: path, path }));
  const find = searchIn([...folderEntries(folders, []), item("bill.pdf", "f", "Taxes/2026"), item("Rent 12/2025")]);

  const found = ["Taxes/2026", "/taxes/2026/", "Taxes/2026/bill", "12/2025"].map((typed) => find(typed).map(({ id }) => id));

  expect(found).toEqual([["Taxes/2026"], ["Taxes/2026"], ["bill.pdf"], ["Rent 12/2025"]]);
});

test.each([
  ["Œuvre", "oeuvre"],
  ["oeuvre", "œuvre"],
  ["Ærø", "aero"],
  ["Søren", "soeren"],
  ["Łódź", "lodz"],
  ["Đorđe", "dorde"],
  ["Đorđe", "djordje"],
  ["Işık İzmir", "isik izmir"],
  ["GROẞE ﬁle", "grosse file"],
  ["Müller", "mueller"],
  ["Mu\u0308ller", "muller"],
  ["Mueller", "MÜLLER"],
  ["Århus", "aarhus"],
  ["ΟΔΟΣΤΡΩΜΑ", "ΟΔΟΣ"],
  ["Anna’s will", "anna's"],
])("Search_TheName_%s_IsFoundBy_%s", (name, typed) => {
  expect(searchIn([item(name), item("other")])(typed).map(({ id }) => id)).toEqual([name]);
});

test("Order_EachOne_HasFoldersFirstAndCountsNumbersInNames", () => {
  const items = [item("scan 10", "f", "", 3), item("Scan 2", "f", "", 2), item("Tax number")];
  const all = [...items, ...folderEntries([{ id: "z", path: "z" }], [])];

  expect(
    ORDERS.map((order) =>
      sorted(all, order, "en")
        .map(({ name }) => name)
        .join(),
    ),
  ).toEqual(["z,Tax number,Scan 2,scan 10", "z,Tax number,Scan 2,scan 10", "z,scan 10,Scan 2,Tax number", "z,scan 10,Scan 2,Tax number"]);
});

test("Folder_WithOthersBelowIt_CountsAndTakesAlongAllInThem", () => {
  const items = [item("deep", "f", "a/b", 2), item("near", "f", "a", 3), item("beside", "f", "ab")];
  const folders = folderEntries(
    ["a", "a/b"].map((path) => ({ id: path, path })),
    items,
  );

  expect(folders).toMatchObject([
    { name: "a", count: 2, size: 5 },
    { name: "b", folder: "a", count: 1, size: 2 },
  ]);
  expect(outermost([...folders, ...items]).map(({ id }) => id)).toEqual(["a", "beside"]);
});
