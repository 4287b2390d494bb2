/** A root under a passkey (passkeys.md). It needs no window, so it runs in a worker too. */
import { hkdf } from "@noble/hashes/hkdf.js";
import * as v from "valibot";
import { fromBase64Url } from "../../base/base64.js";
import { labelled, pad, sha256, zero } from "../../base/bytes.js";
import { read, readFile } from "../../base/json.js";
import type { PasskeyInput, PasskeyTouch } from "../../passkey/ceremonies.js";
import { ACCOUNT, type Account, words } from "../formats/forms.js";
import { BLOCK, openPadded, orNothing, seal } from "../formats/jose.js";
import { PASSKEY_INPUT, SEALED_ROOT } from "../formats/slot.js";

/** Whose root it is. An app without a vault gives the id of its set as `vault`. */
export type PasskeyOwner = Account;

/** It opens only with the passkey, and only for the same owner. An app without a vault stores it as JSON. */
export interface SealedRoot extends PasskeyInput {
  /** A JWE. */
  readonly root: string;
}

const Touch = v.object({
  ...PASSKEY_INPUT,
  rpId: words(253),
  output: v.pipe(
    v.instance(Uint8Array),
    v.check((output) => output.length === 32 && output.some(Boolean), "32 bytes that were not used and zeroed before"),
  ),
});

/**
 * Encrypts a root for a passkey, and zeroes the touch's output.
 * @throws {FieldError}
 */
export async function sealRoot(root: Uint8Array, touch: PasskeyTouch, owner: PasskeyOwner): Promise<SealedRoot> {
  return withKek(touch, owner, async (kek) => {
    const padded = pad(root, BLOCK);
    return { credential: touch.credential, salt: touch.salt, root: await seal("root", padded, kek).finally(() => zero(padded)) };
  });
}

/**
 * Gives the root, for the caller to zero, and zeroes the touch's output. Undefined if the touch opens none of them: one passkey can give
 * another output over a QR code than on its own device.
 * @throws {FieldError} The touch or the owner is malformed.
 */
export async function openRoot(sealed: readonly SealedRoot[], touch: PasskeyTouch, owner: PasskeyOwner): Promise<Uint8Array | undefined> {
  return withKek(touch, owner, async (kek) => {
    for (const { root } of sealed.filter(({ credential }) => credential === touch.credential).reverse()) {
      const opened = await orNothing(openPadded("root", root, kek));
      if (opened) {
        return opened;
      }
    }
    return undefined;
  });
}

/**
 * Reads a sealed root that the app has stored.
 * @param stored Its JSON, as text or parsed.
 * @throws {FieldError} It names the first field that is wrong.
 */
export function parseSealedRoot(stored: string | object): SealedRoot {
  return readFile(v.strictObject(SEALED_ROOT), stored);
}

/** @internal */
export function kekOf(touch: PasskeyTouch, owner: PasskeyOwner): Uint8Array {
  const { credential, salt, rpId, output } = read(Touch, touch, "touch");
  const { vault, iss, sub } = read(v.object(ACCOUNT), owner, "owner");
  const info = labelled("custodian/vault/v1 passkey", vault, iss, sub, rpId, fromBase64Url(credential));
  return hkdf(sha256, output, fromBase64Url(salt), info, 32);
}

async function withKek<T>(touch: PasskeyTouch, owner: PasskeyOwner, use: (kek: Uint8Array) => Promise<T>): Promise<T> {
  let kek: Uint8Array | undefined;
  try {
    kek = kekOf(touch, owner);
    return await use(kek);
  } finally {
    zero(kek, touch.output);
  }
}
