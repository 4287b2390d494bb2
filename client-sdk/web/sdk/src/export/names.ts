/** The names in an export (export.md, section 1). They are valid on every system, because people copy such folders. */

/** With these, a whole path usually stays below the 260 characters of Windows. In UTF-16 units. */
export const LONGEST_FILE = 100;
export const LONGEST_DIRECTORY = 60;
export const LONGEST_DIRECTORIES = 120;

/** Linux and macOS count the bytes of UTF-8. */
const MOST_BYTES = 255;

/** The two joiners stay, because Persian and Indian scripts need them. */
const UNSAFE = /(?![\u200c\u200d])[/\\:*?"<>|\p{Cc}\p{Cf}\p{Cn}\p{Cs}\p{Zl}\p{Zp}]/gu;
const DEVICE = /^(con|prn|aux|nul|conin\$|conout\$|(com|lpt)\p{N})\s*\./iu;

const encoder = new TextEncoder();

/**
 * A name such as `Passport 7fJq… v2.jpg`.
 * @param id Tells the file from all others. It is never cut.
 * @param file A name whose ending the result gets.
 */
export function fileNameOf(text: string, id: string, file = ""): string {
  const ending = /\.[^./\p{White_Space}]+$/u.exec(file)?.[0] ?? "";
  const end = ` ${id}${ending.length <= 16 ? ending.replace(UNSAFE, "_") : ""}`;
  return (cut(plain(text), LONGEST_FILE - end.length, MOST_BYTES - encoder.encode(end).length) + end).trimStart();
}

/** The directory of a folder, below `attributes`. Empty for the top. */
export function directoryOf(folder: string): string {
  const names: string[] = [];
  for (const given of folder === "" ? [] : folder.split("/")) {
    const name = fittedName(given, "", LONGEST_DIRECTORY);
    if ([...names, name].join("/").length > LONGEST_DIRECTORIES) {
      break;
    }
    names.push(name);
  }
  return names.join("/");
}

/** A name without an id. Its `end` is ASCII, and is never cut. */
export function fittedName(text: string, end: string, units: number): string {
  const short = cut(plain(text), units - end.length, MOST_BYTES - end.length).replace(/[ .]+$/, "");
  return (short === "" || DEVICE.test(`${short}.`) ? `_${short}` : short) + end;
}

/** Whether a path would stay inside the folder into which a program unpacks it. */
export function isSafePath(path: string): boolean {
  return !/^([/\\]|[a-z]:|$)|(^|[/\\])\.\.([/\\]|$)|\0/i.test(path);
}

/** It is the same for paths that a file system may take for one. */
export function keyOf(path: string): string {
  return path.replaceAll("\\", "/").normalize("NFC").toLowerCase();
}

/** The `ID vN` with which the file of a version ends. It is ASCII, so every code page keeps it. */
export function versionIn(path: string): string | undefined {
  return /(?:^|[ /\\])([\w-]{22} v[0-9]+)(?:\.[^./ ]*)?$/.exec(path)?.[1];
}

/** Programs take a name that begins with a hyphen for an option. Windows takes `CON.anything` for a device. */
function plain(text: string): string {
  const name = text.replace(UNSAFE, "_").replace(/^[ .]+/, "");
  return name.startsWith("-") || DEVICE.test(name) ? `_${name}` : name;
}

/** The longest beginning that fits. It does not end between a letter and its accents. */
function cut(text: string, units: number, bytes: number): string {
  const fits = (part: string): boolean => part.length <= units && encoder.encode(part).length <= bytes;
  if (fits(text)) {
    return text;
  }
  let kept = "";
  for (const { segment } of new Intl.Segmenter().segment(text)) {
    if (!fits(kept + segment)) {
      break;
    }
    kept += segment;
  }
  return kept;
}
