import { expect, test } from "vitest";
import type { VaultItem } from "../../sdk/src/entries/vault.js";
import { readJson } from "../../sdk/test/harness/repository.js";
import { fewLines, oneLine } from "../src/parts/sharing/foreign-text.js";
import { nameOf, propose } from "../src/parts/sharing/kinds.js";

const proposals: { kind: string; items: string[]; at_once?: true; expect: string | null }[] = readJson(
  "docs/spec/vectors/proposals-v1.json",
).cases;

test.each(proposals)("Propose_InASharedCase_TakesTheNewestAnswer: $kind among $items", ({ kind, items, at_once, expect: proposed }) => {
  const stored = items.map((name, at): VaultItem => {
    const card = { name, type: "text/plain", file: name.includes(".") ? name : undefined };
    return { id: name, version: 1, card, size: 1, changed: new Date(at_once ? 0 : at) };
  });

  expect(propose(kind, stored)?.id ?? null).toBe(proposed);
});

test("NameOf_KindsThatTheAppDoesNotKnow_AreVisibleText", () => {
  expect(["id_card", "constructor", "\u202e"].map((kind) => nameOf(kind, "de"))).toEqual(["Personalausweis", "constructor", "?"]);
});

test("ForeignText_WithDirectionMarksAndEmptyLines_KeepsOnlyTheWords", () => {
  expect(oneLine(" a\u2069\u202e\u0007b\r\n\tc\u200cd\ufeff")).toBe("ab c\u200cd");
  expect(fewLines("\na\r\nb\n \n\u200b\n\u2028\nc\n")).toBe("a\nb\n\nc");
});
