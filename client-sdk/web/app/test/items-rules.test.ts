import { VaultError, type VaultFailure } from "@custodian/client/vault";
import { expect, test } from "vitest";
import { tidy } from "../src/engine/items/names.js";
import { isAmong } from "../src/engine/items/repeats.js";
import { dayOf, displayOf, formatOf, MIB } from "../src/parts/items/content.js";
import { readText } from "../src/parts/items/encodings.js";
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

test("Text_InEachUsualEncoding_IsTheSame", () => {
  const files = [Buffer.from("Köln"), Buffer.from("\ufeffKöln"), Buffer.from("\ufeffKöln", "utf16le"), Buffer.from("Köln", "latin1")];

  expect(files.map((file) => readText(file).text)).toEqual(["Köln", "Köln", "Köln", "Köln"]);
  expect(files.map((file) => readText(file).isGuessed)).toEqual([false, false, false, true]);
});

test.each(["Grüße aus Köln", "Договор аренды", "สัญญาเช่า", "租赁合同\r\n第一条"])("Text_%s_InUtf16_IsReadWithAndWithoutItsMark", (text) => {
  const files = [text, `\ufeff${text}`].flatMap((whole) => [Buffer.from(whole, "utf16le"), Buffer.from(whole, "utf16le").swap16()]);

  expect(files.map(readText)).toMatchObject([true, true, false, false].map((isGuessed) => ({ text, isGuessed })));
});

test.each([
  ["windows-1252", "Déclaration de succession à Orléans", "44e9636c61726174696f6e2064652073756363657373696f6e20e0204f726ce9616e73"],
  ["windows-1250", "Umowa najmu, Łódź, część druga", "556d6f7761206e616a6d752c20a3f3649f2c20637aea9ce6206472756761"],
  ["windows-1254", "Kira sözleşmesi, Ağustos ayı", "4b6972612073f67a6c65fe6d6573692c2041f07573746f73206179fd"],
  ["windows-1251", "Договор аренды квартиры", "c4eee3eee2eef020e0f0e5ede4fb20eae2e0f0f2e8f0fb"],
  ["koi8-r", "Договор аренды квартиры", "e4cfc7cfd7cfd220c1d2c5cec4d920cbd7c1d2d4c9d2d9"],
  ["windows-1253", "Συμβόλαιο ενοικίασης", "d3f5ece2fcebe1e9ef20e5edefe9eadfe1f3e7f2"],
  ["windows-1255", "חוזה שכירות לדירה", "e7e5e6e420f9ebe9f8e5fa20ece3e9f8e4"],
  ["windows-1256", "عقد إيجار المنزل", "dadecf20c5edccc7d120c7e1e3e4d2e1"],
  ["shift_jis", "これはアパートの契約書です", "82b182ea82cd83418370815b836782cc8c5f96f18f9182c582b7"],
  ["gb18030", "这是我们的租房合同", "d5e2cac7ced2c3c7b5c4d7e2b7bfbacfcdac"],
  ["big5", "這是我們的租房合同", "b36fac4fa7daadccaabaafb2a9d0a658a650"],
  ["euc-kr", "이것은 임대 계약서입니다", "c0ccb0cdc0ba20c0d3b4eb20b0e8bee0bcadc0d4b4cfb4d9"],
])("Text_In_%s_IsGuessed", (encoding, text, hex) => {
  expect(readText(Buffer.from(hex, "hex"))).toEqual({ text, encoding, isGuessed: true });
});

test("Text_CutOffOrWithControlCharacters_GetsTheNote", () => {
  const files = [Buffer.from("Договор").subarray(0, -1), Buffer.from("\ufeffKöln").subarray(0, 5), Buffer.from("a text\0")];

  expect(files.map(readText)).toMatchObject(["Догово\ufffd", "K\ufffd", "a text\0"].map((text) => ({ text, isGuessed: true })));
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
