/** The words for readers and items that the person has removed. Others may have chosen a consent's words, so these are only quoted. */
import type { AgreedItem, Reader } from "../../engine/sharing/record.js";
import { useLanguage, useTexts } from "../../page/language.js";
import { shortLine } from "./foreign-text.js";
import { nameOf } from "./kinds.js";

/** Each function takes the words for "a removed contact" or "a deleted item" as its sentence needs them. */
interface RecordWords {
  readonly who: (reader: Reader, removed: string) => string;
  readonly what: (agreed: AgreedItem, deleted: string) => string;
}

export function useRecordWords(): RecordWords {
  const t = useTexts().record;
  const language = useLanguage();
  return {
    who: (reader, removed) =>
      "name" in reader
        ? reader.name
        : `${removed} (${t.number(reader.number)}${reader.controller ? `, ${t.quoted(shortLine(reader.controller))}` : ""})`,
    what: (agreed, deleted) =>
      agreed ? `${deleted} (${t.quoted(shortLine("kind" in agreed ? nameOf(agreed.kind, language) : agreed.name))})` : deleted,
  };
}
