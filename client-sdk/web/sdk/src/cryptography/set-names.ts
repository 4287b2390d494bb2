/** The names under which the nodes of one set keep a login's accounts (protocol.md, section 3). */

/** The set's own name, without the suffix of a fresh start or of a recovery sheet. */
export function ownNameOf(setId: string): string {
  return setId.replace(/\.(again|sheet)-[1-9]$/, "");
}

export function sheetNameOf(setId: string, number: number): string {
  return `${ownNameOf(setId)}.sheet-${number}`;
}

/** Undefined if the name is no sheet's. */
export function sheetNumberOf(setId: string): number | undefined {
  const digit = /\.sheet-([1-9])$/.exec(setId)?.[1];
  return digit ? Number(digit) : undefined;
}
