/** The index as a vault keeps it (folders.md, sections 1 and 4). */
import * as v from "valibot";
import { zero } from "../base/bytes.js";
import { FieldError, read, textThat, wholeNumber } from "../base/json.js";
import { CardText } from "../vault/formats/item.js";
import { ACCOUNT, Hash, Id, Time, Version } from "../vault/formats/forms.js";
import { openPadded, orNothing, readJson, SealedKind, SignedKind } from "../vault/formats/jose.js";
import { type Keyring, withAnyOwn, withOwn } from "../vault/formats/keyring.js";
import { isFolderPath, PATH_RULE } from "./paths.js";

export const LONGEST_INDEX = 4 * 1024 * 1024;

const Path = textThat(isFolderPath, PATH_RULE);
const Index = v.strictObject({
  v: v.literal(1),
  counter: wholeNumber(),
  folders: v.array(v.strictObject({ path: Path, items: v.array(Id) })),
  // A card that cannot be read has the empty name.
  names: v.array(v.strictObject({ id: Id, name: CardText, card: v.union([v.literal(""), CardText]) })),
  trash: v.array(v.strictObject({ id: Id, version: Version, time: Time, folder: v.optional(Path) })),
});

export type Index = v.InferOutput<typeof Index>;

export const NO_INDEX: Index = { v: 1, counter: 0, folders: [], names: [], trash: [] };

export const indexes = new SealedKind("index", Index);
export const updates = new SignedKind("index", v.strictObject({ v: v.literal(1), ...ACCOUNT, index: Hash, previous: v.optional(Hash) }));

/** Reads the JSON inside an index. */
export function parseIndex(json: Uint8Array): Index | "newer" | "damaged" {
  try {
    const value = readJson(v.looseObject({ v: wholeNumber(1) }), json, "index");
    return value.v > 1 ? "newer" : read(Index, value, "index");
  } catch (thrown) {
    if (thrown instanceof FieldError) {
      return "damaged";
    }
    throw thrown;
  }
}

export async function openIndex(jwe: string, keyring: Pick<Keyring, "own" | "former">): Promise<Index | "newer" | "damaged"> {
  const open = async (own: Uint8Array): Promise<Uint8Array> => openPadded("index", jwe, own);
  const present = await orNothing(withOwn(keyring, open));
  const json = present ?? (await orNothing(withAnyOwn(keyring, open)));
  try {
    const index = json ? parseIndex(json) : "damaged";
    // A thief who had the former keys must not stop all edits for ever.
    return index === "newer" && !present ? "damaged" : index;
  } finally {
    zero(json);
  }
}
