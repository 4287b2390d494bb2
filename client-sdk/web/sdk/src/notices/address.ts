/** The form of an address for notices, and the way there from what a person typed (notices.md, "Addresses"). Pure. */
import { FieldError } from "../base/json.js";

const LONGEST = 254;
const LOCAL_PART = /^(?=.{1,64}$)[\w#$&'*+\-/=?^`{|}~]+(\.[\w#$&'*+\-/=?^`{|}~]+)*$/;
const LABEL = /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/;
const NOT_ASCII = /\P{ASCII}/u;

/**
 * Brings what a person typed or pasted into the form that servers take. `Anna <Anna@Bücher.example>` gives `anna@xn--bcher-kva.example`.
 * @param field The name for the error.
 * @throws {FieldError} It does not repeat the text.
 */
export function parseAddress(typed: string, field = "address"): string {
  const inner = /^[^<>]*<([^<>]*)>[^<>]*$/.exec(typed)?.[1] ?? typed;
  const bare = inner.trim().replace(/^mailto:\s*/i, "");
  const [local = "", ...domains] = bare.split("@");
  const address = [local.toLowerCase(), ...domains.map(asciiDomain)].join("@");
  // Lowering makes some other letters ASCII, such as the Kelvin sign.
  if (NOT_ASCII.test(local) || !isAddress(address)) {
    throw new FieldError(field, "one mail address, such as name@example.com, with only ASCII before the @");
  }
  return address;
}

export function isAddress(text: string): boolean {
  const [local = "", domain = "", ...more] = text.split("@");
  const labels = domain.split(".");
  return (
    text.length <= LONGEST &&
    more.length === 0 &&
    LOCAL_PART.test(local) &&
    local === local.toLowerCase() &&
    labels.length > 1 &&
    labels.every((label) => LABEL.test(label)) &&
    !/\.\d+$/.test(domain)
  );
}

export function isLanguage(text: string): boolean {
  return /^[a-z]{2,3}$/.test(text);
}

/** Empty if the domain has no form in Punycode. */
function asciiDomain(domain: string): string {
  if (!NOT_ASCII.test(domain)) {
    return domain.toLowerCase();
  }
  try {
    // A URL would drop a port, a path and line breaks without a word. The added label keeps it from reading numbers as an IP address.
    return /^[a-zA-Z0-9.\-\P{ASCII}]+$/u.test(domain) ? new URL(`https://${domain}.x`).hostname.slice(0, -2) : "";
  } catch {
    return "";
  }
}
