/**
 * A passkey opens a root with one touch. The custodians bring the root back when the passkey is gone.
 *
 * ```ts
 * const sealed = await sealRoot(root, await createPasskey({ appName, userName }), owner);
 * const again = await openRoot([sealed], await touchPasskey([sealed]), owner);
 * ```
 *
 * A vault keeps sealed roots as slots: see `findSlots` and `VaultClient.slots`.
 */
export { FieldError } from "../base/json.js";
export {
  canUsePasskeys,
  createPasskey,
  forgetPasskey,
  makePasskey,
  type NewPasskeyOptions,
  type PasskeyInput,
  type PasskeyOptions,
  type PasskeyTouch,
  touchPasskey,
} from "../passkey/ceremonies.js";
export { PasskeyError, type PasskeyFailure } from "../passkey/errors.js";
export { openRoot, parseSealedRoot, type PasskeyOwner, type SealedRoot, sealRoot } from "../vault/slots/sealing.js";
