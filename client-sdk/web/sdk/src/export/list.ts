/** Reads the list of an export (export.md, sections 2 and 4). */
import * as v from "valibot";
import { FieldError, parseJson, read, textThat, wholeNumber } from "../base/json.js";
import { isFolderPath, PATH_RULE } from "../folders/paths.js";
import { CardText } from "../vault/formats/item.js";
import { Id, Version } from "../vault/formats/forms.js";
import { isSafePath, keyOf } from "./names.js";

const MOST_ITEMS = 20_000;
const MOST_FOLDERS = 10_000;

const RFC_3339 = /^(\d{4}-\d\d-\d\d)T([01]\d|2[0-3]):\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$/;

const Moment = v.pipe(textThat(isMoment, "a time such as 2026-01-31T12:00:00Z, from 1970 on"), v.transform(Date.parse));
const Folder = textThat(isFolderPath, PATH_RULE);
const Item = v.object({
  path: textThat(isSafePath, "a path inside the export"),
  name: v.union([v.literal(""), CardText], "a text of at most 1000 characters"),
  type: CardText,
  file: v.optional(CardText),
  id: Id,
  version: Version,
  size: v.optional(wholeNumber()),
  changed: Moment,
  renamed: v.optional(CardText),
  folder: v.optional(Folder),
  trashed: v.optional(Moment),
});
const Rest = v.object({
  v: v.optional(v.literal(1, "1; a later release has written this export")),
  folders: v.optional(shortList(Folder, MOST_FOLDERS), []),
  missing: v.optional(shortList(v.object({ what: v.optional(v.string()), name: v.optional(v.string()) }), MOST_ITEMS), []),
});

export type ListEntry = v.InferOutput<typeof Item>;

export interface List {
  readonly items: readonly ListEntry[];
  readonly folders: readonly string[];
  readonly missing: readonly string[];
}

/**
 * @param field Where the entries are: `things` in the older `contents.json`.
 * @throws {FieldError}
 */
export function readList(bytes: Uint8Array, field: "items" | "things"): List {
  const json = parseJson(decode(bytes));
  const { folders, missing } = read(Rest, json);
  const items = read(shortList(Item, MOST_ITEMS), (json as Record<string, unknown>)[field], field);
  requireDistinct(
    items.map(({ path }) => keyOf(path)),
    (at) => `${field}[${at}].path`,
  );
  requireDistinct(
    items.map(({ id, version }) => `${id} ${version}`),
    (at) => `${field}[${at}].version`,
  );
  if (new Set([...folders, ...items.flatMap(({ folder }) => folder ?? [])]).size > MOST_FOLDERS) {
    throw new FieldError("folders", `at most ${MOST_FOLDERS}, with those of the items`);
  }
  return { items, folders, missing: missing.map(({ what, name }) => what ?? name ?? "") };
}

/** The decoder drops a byte-order mark. */
function decode(bytes: Uint8Array): string {
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    throw new FieldError("", "UTF-8");
  }
}

/** It looks at the length first, so that a long list is refused at once. */
function shortList<Form extends v.GenericSchema>(form: Form, most: number): v.GenericSchema<unknown, v.InferOutput<Form>[]> {
  const isShort = (value: unknown): boolean => Array.isArray(value) && value.length <= most;
  return v.pipe(v.custom<unknown[]>(isShort, `a list of at most ${most} items`), v.array(form));
}

/** `Date.parse` alone would take the 30th of February. */
function isMoment(text: string): boolean {
  const [day, ms] = [RFC_3339.exec(text)?.[1], Date.parse(text)];
  return day !== undefined && ms >= 0 && new Date(ms).getUTCFullYear() <= 9999 && new Date(day).toISOString().startsWith(day);
}

function requireDistinct(keys: readonly string[], fieldAt: (at: number) => string): void {
  const seen = new Set<string>();
  const at = keys.findIndex((key) => seen.size === seen.add(key).size);
  if (at >= 0) {
    throw new FieldError(fieldAt(at), "in the list once");
  }
}
