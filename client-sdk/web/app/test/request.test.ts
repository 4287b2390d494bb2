import { expect, test } from "vitest";
import type { OpenedRequest, VaultItem, VaultShare } from "../../sdk/src/entries/vault.js";
import { readJson } from "../../sdk/test/harness/repository.js";
import { replacedBy } from "../src/engine/sharing/replaced.js";
import { fewLines, oneLine } from "../src/parts/sharing/foreign-text.js";
import { extraFileNameOf, nameOf, propose } from "../src/parts/sharing/kinds.js";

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

test.each([
  ["Letter", undefined, undefined],
  ["Letter", "Letter.txt", undefined],
  ["scan.pdf", "scan.pdf", undefined],
  ["Letter", "clinic.txt", "clinic.txt"],
  ["Letter", "Letter from the clinic.txt", "Letter from the clinic.txt"],
  ["Letter", "Letter.clinic.txt", "Letter.clinic.txt"],
  ["Letter", "Letter.from the clinic", "Letter.from the clinic"],
])("ExtraFileName_OfACard_IsWhatSaysMoreThanTitleAndEnding: %s, %s", (name, file, extra) => {
  expect(extraFileNameOf({ name, type: "text/plain", file })).toBe(extra);
});

test("ReplacedBy_SharesOfAllSorts_AreOnlyTheRunningAnswersToTheSameQuestions", () => {
  const [question, consent] = [{ domain: "bank.example", reference: "17", kind: "name" }, { purpose: "an account" }];
  const request = { ...question, terms: consent, questions: [{ kind: "name" }] } as unknown as OpenedRequest;
  const shares = [
    {},
    { question: undefined },
    { question: { ...question, domain: "shop.example" } },
    { question: { ...question, reference: "18" } },
    { question: { ...question, kind: "passport" } },
    { consent: { purpose: "a loan" } },
    { withdrawn: new Date(0) },
    { until: new Date(1) },
  ].map((differences) => ({ question, consent, until: new Date(2), ...differences }) as VaultShare);

  expect(replacedBy(request, shares, new Date(1))).toEqual([shares[0]]);
});

test("NameOf_KindsThatTheAppDoesNotKnow_AreVisibleText", () => {
  expect(["id_card", "constructor", "\u202e"].map((kind) => nameOf(kind, "de"))).toEqual(["Personalausweis", "constructor", "?"]);
});

test("ForeignText_WithDirectionMarksAndEmptyLines_KeepsOnlyTheWords", () => {
  expect(oneLine(" a\u2069\u202e\u0007b\r\n\tc\u200cd\ufeff")).toBe("ab c\u200cd");
  expect(fewLines("\na\r\nb\n \n\u200b\n\u2028\nc\n")).toBe("a\nb\n\nc");
});
