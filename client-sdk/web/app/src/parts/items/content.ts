/** Decides what the app may display. Pure. */

export const MIB = 1024 * 1024;

/** No browser runs a script in these. SVG must never be among them. */
const PICTURES = ["image/png", "image/jpeg", "image/gif", "image/webp", "image/avif", "image/bmp"];

const LARGEST = { picture: 25 * MIB, pdf: 32 * MIB, text: MIB / 8 };

/** `text/plain` for `Text/Plain; charset=utf-8`. */
export function essenceOf(type: string): string {
  return type.replace(/;.*/s, "").trim().toLowerCase();
}

/** @param file The file's name. Its ending counts for a PDF that was stored without a type. */
export function displayOf(type: string, size: number, file = ""): keyof typeof LARGEST | "empty" | "tooLarge" | "none" {
  const essence = essenceOf(type);
  const isPdf = formatOf(type, file) === "PDF" || essence === "application/pdf";
  const display = essence === "text/plain" ? "text" : PICTURES.includes(essence) ? "picture" : isPdf ? "pdf" : undefined;
  if (size === 0) {
    return "empty";
  }
  return display && size > LARGEST[display] ? "tooLarge" : (display ?? "none");
}

/** Such as `HEIC`: the file's ending, or else a short type. Somebody else may have chosen both, so it has only letters and digits. */
export function formatOf(type: string, file = ""): string | undefined {
  return (/.\.((?!\d+$)[a-z\d]{2,7})$/i.exec(file) ?? /\/(?:x-)?([a-z\d]{2,7})(?:\+xml)?$/.exec(essenceOf(type)))?.[1]?.toUpperCase();
}

/** Noon of the day that a text such as `1990-04-17` names. Undefined for any other text. */
export function dayOf(text: string): Date | undefined {
  const day = new Date(`${text}T12:00`);
  return /^\d{4}-\d\d-\d\d$/.test(text) && day.getDate() === Number(text.slice(8)) ? day : undefined;
}
