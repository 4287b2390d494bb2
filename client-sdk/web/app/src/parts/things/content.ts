/** Decides what the app may display. Pure. */

export const MIB = 1024 * 1024;

/** No browser runs a script in these. SVG must never be among them. */
const PICTURES = ["image/png", "image/jpeg", "image/gif", "image/webp", "image/avif", "image/bmp"];

const LARGEST = { picture: 25 * MIB, text: MIB / 8 };

/** `text/plain` for `Text/Plain; charset=utf-8`. */
export function essenceOf(type: string): string {
  return type.replace(/;.*/s, "").trim().toLowerCase();
}

export function displayOf(type: string, size: number): "picture" | "text" | "empty" | "tooLarge" | "none" {
  const essence = essenceOf(type);
  const display = essence === "text/plain" ? "text" : PICTURES.includes(essence) ? "picture" : undefined;
  if (size === 0) {
    return "empty";
  }
  return display && size > LARGEST[display] ? "tooLarge" : (display ?? "none");
}

/** Reads UTF-8, and the two encodings in which Windows writes text files. */
export function textOf(bytes: Uint8Array): string {
  try {
    return new TextDecoder(bytes[0] === 0xff && bytes[1] === 0xfe ? "utf-16le" : "utf-8", { fatal: true }).decode(bytes);
  } catch {
    return new TextDecoder("windows-1252").decode(bytes);
  }
}

/** Noon of the day that a text such as `1990-04-17` names. Undefined for any other text. */
export function dayOf(text: string): Date | undefined {
  const day = new Date(`${text}T12:00`);
  return /^\d{4}-\d\d-\d\d$/.test(text) && day.getDate() === Number(text.slice(8)) ? day : undefined;
}
