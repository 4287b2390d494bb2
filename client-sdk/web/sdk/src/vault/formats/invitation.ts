/**
 * Names an account and its signing key to a future contact (vault.md, section 5). Mail and chat break a link into lines, quote it, capitalise
 * it and put words around it. If they change the link itself, its thumbprint fits no keys at the vault.
 */
import * as v from "valibot";
import { fromBase64Url, toBase64Url } from "../../base/base64.js";
import { bytesOf } from "../../base/bytes.js";
import { FieldError } from "../../base/json.js";
import { ACCOUNT, type Account, Hash, isSameAccount } from "./forms.js";
import { readJson } from "./jose.js";

const SCHEME = "custodian-contact:";
/** The scheme among digits of base64url. Its hyphen may have become a dash, and its colon `%3A` or `=3A`. */
const SCHEME_AMONG_DIGITS = /custodian-?contact(?:3A)?(?=e[wy])/i;
/** A JSON object with only texts in it. */
const FLAT_OBJECT = /^\{(?:[^"}]|"(?:[^"\\]|\\.)*")*\}/;
/** No invitation is longer, even if every character of it is escaped. */
const MOST_DIGITS = 20_000;

const Invitation = v.strictObject({ ...ACCOUNT, signing: Hash });

export type Invitation = v.InferOutput<typeof Invitation>;

export function contactFileOf({ vault, iss, sub, signing }: Invitation): string {
  return JSON.stringify({ vault, iss, sub, signing });
}

export function linkOf(invitation: Invitation): string {
  return SCHEME + toBase64Url(bytesOf(contactFileOf(invitation)));
}

/**
 * Reads a contact file, and no link: a website may answer with a page on which strangers write.
 * @throws {FieldError}
 */
export function readContactFile(text: string): Invitation {
  return readJson(Invitation, bytesOf(text.trim()), "invitation");
}

/**
 * Finds the one link in a text, or else the JSON of a contact file.
 * @param own The reader's account. Its link counts only if there is no other, because a reply often quotes it.
 * @throws {FieldError}
 */
export function findInvitation(text: string, own: Account): Invitation {
  const links = text
    .replace(/[^\w-]/g, "")
    .split(SCHEME_AMONG_DIGITS)
    .slice(1);
  const [first, last] = [text.indexOf("{"), text.lastIndexOf("}")];
  if (first >= 0 && last > first && (links.length === 0 || text.trimStart().startsWith("{"))) {
    try {
      return readContactFile(text.slice(first, last + 1));
    } catch (thrown) {
      // Other JSON can have a link in it.
      if (links.length === 0) {
        throw thrown;
      }
    }
  }
  const all = [...new Map(links.map(readLink).map((invitation) => [contactFileOf(invitation), invitation])).values()];
  const others = all.filter((invitation) => !isSameAccount(invitation, own));
  const [one, ...more] = others.length > 0 ? others : all;
  if (!one) {
    throw new FieldError("invitation", `a link that begins with ${SCHEME}, or a whole contact file`);
  }
  if (more.length > 0) {
    throw new FieldError("invitation", `one link, and not ${more.length + 1} different ones`);
  }
  return one;
}

/**
 * The text of a file in UTF-8, or in UTF-16 with a byte-order mark, as Windows PowerShell writes it.
 * @throws {FieldError}
 */
export function decodeFile(file: Uint8Array): string {
  const [first, second] = file;
  const encoding = first === 0xff && second === 0xfe ? "utf-16le" : first === 0xfe && second === 0xff ? "utf-16be" : "utf-8";
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(file);
  } catch {
    throw new FieldError("invitation", "a file in UTF-8, or in UTF-16 with a byte-order mark");
  }
}

/** Reads the digits that follow the scheme. The link ends where its JSON ends; the rest is from the words after it. */
function readLink(rest: string): Invitation {
  const digits = rest.slice(0, MOST_DIGITS);
  const bytes = fromBase64Url(digits.padEnd(Math.ceil(digits.length / 4) * 4, "A"));
  // This decoder makes one character of each byte.
  const length = FLAT_OBJECT.exec(new TextDecoder("latin1").decode(bytes))?.[0].length ?? 0;
  try {
    return readJson(Invitation, bytes.subarray(0, length), "invitation");
  } catch {
    throw new FieldError("invitation", "a whole link; this one is cut off or changed");
  }
}
