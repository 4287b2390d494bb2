import { expect, test } from "vitest";
import type { VaultItem } from "../../sdk/src/entries/vault.js";
import { fewLines, oneLine } from "../src/parts/sharing/foreign-text.js";
import { nameOf, propose } from "../src/parts/sharing/kinds.js";

/** A later one is newer. A name with a full stop is that of a file. */
function items(...names: string[]): VaultItem[] {
  return names.map((name, at) => {
    const card = { name, type: "text/plain", file: name.includes(".") ? name : undefined };
    return { id: name, version: 1, card, size: 1, changed: new Date(at) };
  });
}

test.each([
  ["birthdate", ["date_of_birth", "Birthday"], "date_of_birth"],
  ["birthdate", ["GEBURTSDATUM"], "GEBURTSDATUM"],
  ["name", ["Vollsta\u0308ndiger Name"], "Vollsta\u0308ndiger Name"],
  ["passport", ["passport.png", "Passport.jpg"], "Passport.jpg"],
  ["passport", ["Ben's passport", "Password"], undefined],
  ["Tax number", ["tax-number"], "tax-number"],
  ["?", ["", "!"], undefined],
])("Propose_%sAmong%j_Takes%s", (kind, names, proposed) => {
  expect(propose(kind, items(...names))?.id).toBe(proposed);
});

test("NameOf_KindsThatTheAppDoesNotKnow_AreVisibleText", () => {
  expect(["id_card", "constructor", "\u202e"].map((kind) => nameOf(kind, "de"))).toEqual(["Personalausweis", "constructor", "?"]);
});

test("ForeignText_WithDirectionMarksAndEmptyLines_KeepsOnlyTheWords", () => {
  expect(oneLine(" a\u2069\u202e\u0007b\r\n\tc\u200cd\ufeff")).toBe("ab c\u200cd");
  expect(fewLines("\na\r\nb\n \n\u200b\n\u2028\nc\n")).toBe("a\nb\n\nc");
});
