/** Why an export is not imported (export.md, section 4). */
export type ImportRefusal = "notAnExport" | "tooMany" | "unsafePath" | "duplicate" | "bomb" | "damaged" | "badList" | "noRoom";

/** An import was refused before it stored anything. The message names the file or the field, in English. */
export class ImportError extends Error {
  override readonly name = "ImportError";

  /** @param lackingBytes With `noRoom`: how much more room the import needs. Undefined if the account would have too many versions. */
  constructor(
    readonly refusal: ImportRefusal,
    message: string,
    readonly lackingBytes?: number,
  ) {
    super(message);
  }
}
