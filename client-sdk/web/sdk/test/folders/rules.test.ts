import { expect, test } from "vitest";
import { bytesOf } from "../../src/base/bytes.js";
import { applyEdits, type FolderEdit } from "../../src/folders/edits.js";
import { NO_INDEX, parseIndex } from "../../src/folders/format.js";
import { indexOf, layoutOf } from "../../src/folders/layout.js";
import { FreeNames } from "../../src/folders/names.js";
import { folderPathFrom, foldOf, isFolderPath } from "../../src/folders/paths.js";
import { FieldError } from "../../src/entries/vault.js";
import { Draws } from "../harness/draws.js";
import { readJson } from "../harness/repository.js";

const { now, attributes, paths, lengths, texts, views, edits } = readJson("docs/spec/vectors/folders-v1.json");

test("Path_EverySharedCase_IsAllowedOrNot", () => {
  const long = lengths.map(({ names, valid }: any) => ({ path: names.map((length: number) => "x".repeat(length)).join("/"), valid }));
  const all = [...paths, ...long, { path: "a\ud800", valid: false }];

  expect(all.map(({ path }) => ({ path, valid: isFolderPath(path) }))).toEqual(all);
});

test("PathFrom_NamesOfADisk_IsAllowed", () => {
  expect(folderPathFrom([" Taxes ", "..", "", "a/b\n2"])).toBe("Taxes/a_b_2");
  expect(folderPathFrom([`${"x".repeat(254)}📁`])).toBe(`${"x".repeat(254)}_`);
  expect(folderPathFrom(Array(30).fill("d"))).toBe(Array(20).fill("d").join("/"));
  expect(folderPathFrom(["."])).toBe("");
});

test.each<any>(texts)("Parse_SharedText_GivesItsState: $name", ({ json, expect: state }) => {
  expect(parseIndex(bytesOf(json))).toEqual(state === "ready" ? JSON.parse(json) : state);
});

test("Parse_MutatedIndex_IsRefusedOrReadAsWritten", () => {
  const draws = new Draws("index");
  for (let round = 0; round < 400; round++) {
    const bytes = draws.mutate(bytesOf(texts[0].json));
    const index = parseIndex(bytes);
    expect(index).toEqual(typeof index === "string" ? expect.stringMatching(/damaged|newer/) : JSON.parse(new TextDecoder().decode(bytes)));
  }
});

test.each<any>(views)("Layout_SharedScenario_GivesItsView: $name", (scenario) => {
  const { folders, places } = layoutOf(scenario.index, scenario.attributes ?? attributes);
  const items = [...places.values()].map(({ id, name, folder, trashed }) => ({ id, name, folder, trashed }));

  expect({ folders: [...folders].sort(), items }).toEqual(scenario.expect);
});

test.each<any>(edits)("Edits_SharedScenario_GiveTheirIndex: $name", (scenario) => {
  const edit = () => applyEdits(layoutOf(scenario.index, scenario.attributes ?? attributes), scenario.edits, now);

  if (scenario.refused) {
    expect(edit).toThrow(expect.objectContaining({ name: "FieldError", field: scenario.refused }));
  } else {
    expect(indexOf(edit().layout, 7)).toEqual(scenario.expect);
    expect(edit().report).toEqual(scenario.report ?? expect.anything());
  }
});

test("Name_TakenInAnyCase_GetsTheNextNumber", () => {
  const long = `${"x".repeat(979)}😀${"x".repeat(19)}`;
  const names = new FreeNames(["Scan.PDF", ".env", "Bu\u0308ro", long].map((name) => ({ name, folder: "" })));

  const taken = ["scan.pdf", "scan.pdf", ".env", "Büro", long].map((name) => names.take(name));

  expect(taken).toEqual(["scan (2).pdf", "scan (3).pdf", ".env (2)", "Büro (2)", `${"x".repeat(979)} (2)`]);
});

test("Expect_AnItemThatIsStoredAfterItsFolderHasMoved_ArrivesThereUnderItsOwnName", () => {
  const id = "XXXXXXXXXXXXXXXXXXXXXA";
  const edited = (index: typeof NO_INDEX, ...edits: FolderEdit[]) => indexOf(applyEdits(layoutOf(index, []), edits, now).layout, 7);
  const expecting = edited(NO_INDEX, { kind: "expect", items: [id], to: "x/y" });

  // Expecting it again does not bring the former folder back.
  const moved = edited(expecting, { kind: "moveFolder", path: "x", to: "z" }, { kind: "expect", items: [id], to: "x/y" });

  const { folders, places } = layoutOf(moved, [{ id, version: 1, card: "scan" }]);
  expect([[...folders], places.get(id)]).toMatchObject([["z", "z/y"], { name: "scan", folder: "z/y" }]);
  expect(parseIndex(bytesOf(JSON.stringify(moved)))).toEqual(moved);
  expect(edited(moved, { kind: "expect", items: [id], to: "" }).names).toEqual([]);
});

test("Edits_InRandomOrder_LeaveAnIndexThatReadsBackTheSame", () => {
  const draws = new Draws("edits");
  const path = () => Array.from({ length: 1 + draws.below(3) }, () => draws.pick(["a", "A", "b", "é", "E\u0301"])).join("/");
  let layout = layoutOf(NO_INDEX, attributes);
  for (let round = 0; round < 400; round++) {
    const item = draws.pick<any>(attributes).id;
    const kind = draws.pick(["makeFolder", "move", "rename", "moveFolder", "trash", "trashFolder", "restore"]);
    try {
      layout = applyEdits(layout, [{ kind, item, items: [item], name: path(), path: path(), to: path() } as FolderEdit], round).layout;
    } catch (thrown) {
      expect(thrown).toEqual(new FieldError("to", "a path outside the folder that moves"));
    }
    const index = parseIndex(bytesOf(JSON.stringify(indexOf(layout, 7))));

    expect(typeof index === "string" ? index : layoutOf(index, attributes)).toEqual(layout);
    expect(new Set([...layout.folders].map(foldOf)).size).toBe(layout.folders.size);
  }
});
