/** The kinds of items that a request asks for, and the names under which people keep them. Pure. */
import type { VaultItem } from "@custodian/client/vault";
import { type ByLanguage, inLanguage, type Language, LANGUAGES } from "../../texts/languages.js";
import { oneLine } from "./foreign-text.js";

/** How a person gives a new answer. A kind that the app does not know takes a text or a file. */
export type Entry = "line" | "lines" | "date" | "email" | "tel" | "file" | "any";

interface Kind extends ByLanguage<readonly [string, ...string[]]> {
  readonly entry: Entry;
}

/** The first name of a language is shown, and a new item gets it. `custody` proposes items by the same names. */
const KINDS = new Map<string, Kind>([
  ["name", { entry: "line", en: ["Name", "Full name", "My name", "Legal name"], de: ["Name", "Vollständiger Name", "Mein Name"] }],
  ["birthdate", { entry: "date", en: ["Date of birth", "Birth date", "Birthday", "DOB"], de: ["Geburtsdatum", "Geburtstag"] }],
  ["address", { entry: "lines", en: ["Address", "Home address", "Postal address", "My address"], de: ["Adresse", "Anschrift"] }],
  ["email", { entry: "email", en: ["Email address", "Email", "My email"], de: ["E-Mail-Adresse", "E-Mail"] }],
  [
    "phone_number",
    {
      entry: "tel",
      en: ["Phone number", "Phone", "Telephone", "Telephone number", "Mobile", "Mobile number"],
      de: ["Telefonnummer", "Telefon", "Handynummer"],
    },
  ],
  ["passport", { entry: "file", en: ["Passport", "My passport", "Passport scan"], de: ["Reisepass"] }],
  ["id_card", { entry: "file", en: ["Identity card", "ID card", "ID", "National ID"], de: ["Personalausweis", "Ausweis"] }],
  [
    "proof_of_address",
    { entry: "file", en: ["Proof of address", "Proof of residence", "Utility bill"], de: ["Adressnachweis", "Meldebescheinigung"] },
  ],
]);

export function nameOf(kind: string, language: Language): string {
  const known = KINDS.get(kind);
  return known ? inLanguage(known, language)[0] : oneLine(kind) || "?";
}

export function entryOf(kind: string): Entry {
  return KINDS.get(kind)?.entry ?? "any";
}

/** The app stores a second answer as `Passport (2)`, and `custody` as `Passport 2`. A longer number may be a year, and does not match. */
const COPY_NUMBER = / \(?(\d{1,2})\)?$/;

/**
 * The newest item that has a usual name of this kind. A part of a name does not match, because it may be "Ben's passport". Among items of
 * the same age, the highest number wins, and then the most usual name.
 */
export function propose(kind: string, items: readonly VaultItem[]): VaultItem | undefined {
  const known = KINDS.get(kind);
  const names = (known ? (Object.keys(LANGUAGES) as Language[]).flatMap((language) => known[language] ?? []) : [kind])
    .map(lettersOf)
    .filter(Boolean);
  return items
    .map((item) => {
      const stem = stemOf(item);
      const spellings = [stem, stem.replace(COPY_NUMBER, "")].map(lettersOf);
      return { item, number: Number(COPY_NUMBER.exec(stem)?.[1] ?? 1), rank: names.findIndex((name) => spellings.includes(name)) };
    })
    .filter(({ rank }) => rank >= 0)
    .sort((a, b) => b.item.changed.getTime() - a.item.changed.getTime() || b.number - a.number || a.rank - b.rank)[0]?.item;
}

/** So `date_of_birth` is `Date of birth`. */
export function lettersOf(name: string): string {
  return name
    .normalize("NFKC")
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]/gu, "");
}

/** The name that the owner sees. A reader sees the one on the card. */
export function ownNameOf({ name, card }: VaultItem & { name?: string }): string {
  return name ?? card.name;
}

/** The file name that a reader sees, if it says more than the title and an ending. A stored item can have any file name. */
export function extraFileNameOf({ name, file }: VaultItem["card"]): string | undefined {
  return file === name || file?.replace(/\.[a-z\d]{1,10}$/i, "") === name ? undefined : file;
}

function stemOf(item: VaultItem): string {
  const name = ownNameOf(item);
  return item.card.file !== undefined ? name.replace(/\.\w{1,5}$/, "") : name;
}
