/**
 * The text of a file in UTF-8, or in UTF-16 with a byte-order mark. Undefined for any other file, so that the app neither shows nor stores
 * wrong letters.
 */
export async function readText(file: Blob): Promise<string | undefined> {
  const bytes = new Uint8Array(await file.arrayBuffer());
  const [first, second] = bytes;
  const encoding = first === 0xff && second === 0xfe ? "utf-16le" : first === 0xfe && second === 0xff ? "utf-16be" : "utf-8";
  try {
    const text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
    // UTF-32, and UTF-16 without a byte-order mark, can decode without an error. The result then has NUL between its letters.
    return text.includes("\0") ? undefined : text;
  } catch {
    return undefined;
  }
}
