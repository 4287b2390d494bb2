import { expect, test } from "vitest";
import { bytesOf } from "../../src/base/bytes.js";
import { FieldError } from "../../src/base/json.js";
import { readContents } from "../../src/export/contents.js";
import { readList } from "../../src/export/list.js";
import { directoryOf, fileNameOf, isSafePath } from "../../src/export/names.js";
import { PlainPaths } from "../../src/export/plain-paths.js";
import { planner } from "../../src/export/plan.js";
import { textOfHistory } from "../../src/export/texts.js";
import { Draws } from "../harness/draws.js";
import { readJson } from "../harness/repository.js";
import { exportOf, type Files, filesOf } from "./files.js";

const vectors = readJson("docs/spec/vectors/export.json");

const contentsOf = (files: Files, longest = Infinity) => readContents(filesOf(files), (size) => size <= longest);

test.each<any>(vectors.files)("FileName_OfTheVector_IsAsExpected: $expected", ({ name, file, expected }) => {
  expect(fileNameOf(name, "ID v1", file ?? undefined)).toBe(expected);
});

test.each<any>(vectors.directories)("Directory_OfTheVector_IsAsExpected: $folder", ({ folder, expected }) => {
  expect(directoryOf(folder)).toBe(expected);
});

test.each<any>(vectors.refused)("List_OfTheVector_IsRefusedWithItsField: $field %#", ({ field, items, list }) => {
  const json = JSON.stringify({ items: items.map((item: object) => ({ ...vectors.usual_item, ...item })), ...list });
  expect(() => readList(bytesOf(json), "items")).toThrow(expect.objectContaining({ field }));
});

test.each<any>(vectors.plans)("Plan_OfTheVector_IsAsExpected: $name", ({ listed, held, trash, expected }) => {
  const decide = planner((held as string[]).map((cards, at) => ({ at, cards: [...cards], isTrashed: trash.includes(at) })));
  const steps = listed.map((cards: string) => {
    const { into, known } = decide([...cards]);
    return { into: into?.at ?? null, store: cards.slice(known) };
  });
  expect(steps).toEqual(expected);
});

test("Path_OfAnyNames_IsValidOnEverySystem", () => {
  const draws = new Draws("names");
  const pieces = ["..", ".", " ", "/", "\\", "CON", "nul", "COM¹", "-", ":", "\0", "\n", "\u202e", "e\u0301", "👨‍👩‍👧", "住".repeat(40), "a"];
  const text = () => Array.from({ length: 1 + draws.below(5) }, () => draws.pick(pieces)).join("");
  for (let round = 0; round < 500; round++) {
    const path = `attributes/${directoryOf(`${text()}/${text()}`)}/${fileNameOf(text(), "ID v1", text())}`;
    expect([isSafePath(path), path.length < 240], path).toEqual([true, true]);
    for (const name of path.split("/")) {
      expect(name).not.toMatch(/^$|^[-. ]|[. ]$|[\\:\p{Cc}\u202e]|^(con|nul|com¹) *(\.|$)/iu);
      expect(Buffer.byteLength(name)).toBeLessThanOrEqual(255);
    }
  }
});

test.each<any>(vectors.plain)("PlainPaths_OfTheVector_AreAsExpected: $about", ({ folders = [], items }) => {
  const paths = new PlainPaths();
  for (const [folder, expected] of folders) {
    expect(paths.ofFolder(folder)).toBe(expected);
  }
  for (const { folder = "", name, type = "application/octet-stream", file, expected } of items) {
    expect(paths.ofItem(folder, name, { type, file })).toBe(expected);
  }
});

test("PlainPaths_OfAnyNames_AreValidAndDistinctOnEverySystem", () => {
  const [draws, paths] = [new Draws("plain names"), new PlainPaths()];
  const pieces = ["..", ".", " ", "\\", "CON", "nul", "-", ":", "\0", "e\u0301", "É", "👨‍👩‍👧", "住".repeat(40), "a", "A", ".txt", " (2)"];
  const text = () => Array.from({ length: 1 + draws.below(4) }, () => draws.pick(pieces)).join("");
  const folders = Array.from({ length: 40 }, () => Array.from({ length: 1 + draws.below(4) }, text).join("/"));
  const files = Array.from({ length: 1500 }, () =>
    paths.ofItem(draws.pick(["", draws.pick(folders)]), text(), { type: draws.pick(["text/plain", "a/b"]), file: text() }),
  );
  const all = [...files, ...new Set(folders.map((folder) => paths.ofFolder(folder).slice(0, -1)))];

  expect(new Set(all.map((path) => path.normalize("NFD").toLowerCase())).size).toBe(all.length);
  expect(all.filter((path) => !isSafePath(path) || path.length > 230)).toEqual([]);
  const isWrong = (name: string) => /^$|^[-. ]|[. ]$|[\\:\p{Cc}]|^(con|nul) *(\.|$)/iu.test(name) || Buffer.byteLength(name) > 255;
  expect(all.flatMap((path) => path.split("/")).filter(isWrong)).toEqual([]);
});

test("Plan_AfterACrashAtAnyVersion_StoresEachVersionOnce", () => {
  const draws = new Draws("crashes");
  for (let round = 0; round < 300; round++) {
    // Some items are twins.
    const listed = Array.from({ length: 1 + draws.below(5) }, () => draws.pick(["a", "a", "bc", "bc", "def", "g"]));
    const held: { cards: string[]; isTrashed: boolean }[] = [];
    for (let left of [draws.below(8), draws.below(8), Infinity, Infinity]) {
      const decide = planner(held);
      for (const { cards, into, known } of listed.map((cards) => ({ cards, ...decide([...cards]) }))) {
        const rest = [...cards].slice(known).filter(() => left-- > 0);
        void (into ? into.cards.push(...rest) : rest.length > 0 && held.push({ cards: rest, isTrashed: false }));
      }
    }
    expect(held.map(({ cards }) => cards.join("")).sort()).toEqual(listed.sort());
  }
});

test("List_Mutated_IsReadOrRefusedWithAField", () => {
  const [draws, outcomes] = [new Draws("lists"), new Set<string>()];
  const list = bytesOf(JSON.stringify({ items: [{ ...vectors.usual_item, folder: "a/b" }], folders: ["a"], missing: [{ what: "b" }] }));
  for (let round = 0; round < 2000; round++) {
    try {
      readList(draws.mutate(list), "items");
      outcomes.add("read");
    } catch (thrown) {
      outcomes.add(thrown instanceof FieldError ? "refused" : String(thrown));
    }
  }
  expect(outcomes).toEqual(new Set(["read", "refused"]));
});

test.each(["2026-13-01T00:00:00Z", "2026-01-32T00:00:00Z", "2026-01-01T00:61:00Z", "9999-12-31T23:59:59-01:00"])(
  "List_WithATimeThatIsNone_IsRefused: %s",
  async (changed) => {
    await expect(contentsOf(exportOf([{ text: "a", changed }]))).rejects.toMatchObject({ refusal: "badList" });
  },
);

test("Contents_PackedAgainOnAnotherSystem_AreTheSame", async () => {
  const files = exportOf([{ text: "a", path: "attributes/Behörden/list.json" }]);
  const repacked = {
    "Vault/list.json": `\ufeff${files["list.json"]}\r\n`,
    "Vault\\Attributes\\Beho\u0308rden\\list.json": "a",
    "Vault/.DS_Store": "",
    "Vault/receipts/given/Ben.json": "",
    "__MACOSX/list.json": "",
    "Vault/._list.json": "",
  };
  expect(await contentsOf(repacked)).toMatchObject({ items: [{ versions: [{ card: { name: "a" } }] }], skipped: [] });
});

test("Contents_WithTwoFilesThatCouldBeOneVersion_TakeNeither", async () => {
  const { id } = vectors.usual_item;
  const list = exportOf([{ text: "a", id, path: `attributes/ø ${id} v1` }])["list.json"]!;

  const { skipped } = await contentsOf({ "list.json": list, [`attributes/x ${id} v1`]: "a", [`attributes/y ${id} v1`]: "b" });

  expect(skipped.map(({ reason }) => reason)).toEqual(["absent", "unlisted", "unlisted"]);
});

test("Contents_OfTheReleasedApp_HaveItsItemsWithTheirVersions", async () => {
  const entry = { id: vectors.usual_item.id, name: "Address", type: "text/plain", changed: "2026-12-27T10:00:00.000Z" };
  const entries = [
    { ...entry, path: "Ablage/Address.txt", version: 3 },
    { ...entry, path: "Frühere Versionen/Address v1.txt", version: 1 },
  ];
  const list = JSON.stringify({ missing: [{ ...entry, reason: "damaged" }], things: entries, contacts: ["Ben"], shares: [] });

  expect(await contentsOf({ "contents.json": list, [entries[0]!.path]: "newer", [entries[1]!.path]: "old" })).toMatchObject({
    items: [{ versions: [{ card: { size: 3 } }, { card: { size: 5 } }] }],
    skipped: [{ name: "Address", reason: "missing" }],
  });
});

test("Contents_OfTheReleasedCommand_LieAtTheTop", async () => {
  const path = "attributes/scan.pdf 5RNaaJtqbtP1chjaONlSgg v1.pdf";
  const card = { name: "scan.pdf", type: "application/pdf", file: "scan.pdf", size: 6 };
  const items = [{ path, ...card, id: "5RNaaJtqbtP1chjaONlSgg", version: 1, changed: "2026-12-29T01:11:42.09Z" }];

  expect(await contentsOf({ "list.json": JSON.stringify({ items, missing: [] }), [path]: "a scan", "history.txt": "" })).toMatchObject({
    items: [{ versions: [{ card }], folder: undefined }],
    skipped: [],
  });
});

test("Contents_ThatSomebodyHasEdited_NameAllThatIsSkipped", async () => {
  const files = exportOf([{ text: "a" }, { text: "b" }, { text: "too long" }, { text: "d", name: "", size: 0 }]);
  delete files["attributes/0"];

  const { items, skipped } = await contentsOf({ ...files, "attributes/1": "bb", "attributes/new.pdf": "" }, 5);

  expect(items).toMatchObject([{ versions: [{ card: { name: "?", size: 1 } }] }]);
  expect(skipped.map(({ name, reason }) => `${name} ${reason}`)).toEqual([
    "attributes/0 absent",
    "attributes/1 changed",
    "attributes/2 tooLarge",
    "attributes/new.pdf unlisted",
  ]);
});

test.each<[string, Files]>([
  ["notAnExport", { "attributes/a": "" }],
  ["notAnExport", { "a/list.json": "", "b/contents.json": "" }],
  ["unsafePath", { ...exportOf([]), "../a": "" }],
  ["duplicate", { ...exportOf([]), a: "", A: "" }],
  ["badList", { "list.json": "null" }],
  ["badList", { "list.json": JSON.stringify({ items: new Array(20_001).fill({}) }) }],
])("Contents_ThatAreNoSoundExport_AreRefused: %s %#", async (refusal, files) => {
  await expect(contentsOf(files)).rejects.toMatchObject({ refusal });
});

test.each([
  [false, ""],
  [true, "Older events are left out.\n"],
])("History_CutOff_SaysSoInItsLastLine: %s", (isCutOff, text) => {
  expect(textOfHistory({ events: [], isCutOff })).toBe(text);
});
