/**
 * A passkey answers only under the domain for which it was made. The extension makes its own under a domain that no website can claim. A
 * slot has no field for that, so the start of the salt tells the two kinds apart (passkeys.md, "In the extension").
 */
import type { PasskeyInput } from "@custodian/client/passkey";
import type { Settings } from "../settings/settings.js";

/** Nine bytes in base64url. */
const EXTENSION_PREFIX = "ExtensionKey";

export function isOfExtension({ salt }: PasskeyInput): boolean {
  return salt.startsWith(EXTENSION_PREFIX);
}

/** Whether this app can ask for the passkey. The extension can ask for both kinds. */
export function isUsable(input: PasskeyInput, { packaged }: Settings): boolean {
  return packaged !== undefined || !isOfExtension(input);
}

/** For a passkey that this app has just made. */
export function withDomainPrefix(input: PasskeyInput, { packaged }: Settings): PasskeyInput {
  return packaged ? { ...input, salt: EXTENSION_PREFIX + input.salt.slice(EXTENSION_PREFIX.length) } : input;
}

/** Undefined stands for the page's own host. */
export function domainOf(input: PasskeyInput, { packaged }: Settings): string | undefined {
  return packaged && (isOfExtension(input) ? packaged.passkey_domain : new URL(packaged.address).hostname);
}
