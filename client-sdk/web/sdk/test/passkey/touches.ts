import { toBase64Url } from "../../src/base/base64.js";
import { randomBytes } from "../../src/base/bytes.js";
import type { PasskeyTouch } from "../../src/entries/passkey.js";

/** A passkey outside a browser. Each call gives a new copy of the same touch. */
export function drawPasskey(): (changes?: Partial<PasskeyTouch>) => PasskeyTouch {
  const [credential, salt, output] = [toBase64Url(randomBytes(32)), toBase64Url(randomBytes(32)), randomBytes(32)];
  return (changes = {}) => ({ rpId: "vault.example", credential, salt, output: Uint8Array.from(output), ...changes });
}
