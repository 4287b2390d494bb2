/** A root under a passkey, as a vault keeps it (passkeys.md). A page reads slots before anything else, so this file needs no library for JOSE. */
import * as v from "valibot";
import { fromBase64Url, isBase64Url } from "../../base/base64.js";
import { FieldError, readFile, textThat } from "../../base/json.js";
import { ACCOUNT, binary, Hash, hashOf, Id, Time, VaultName, words } from "./forms.js";

export const MOST_SLOTS = 16;

/** In bytes of the JWS. */
export const LONGEST_SLOT = 32 * 1024;

export const PASSKEY_INPUT = { credential: binary(16, 1023), salt: binary(32) };
export const SEALED_ROOT = { ...PASSKEY_INPUT, root: textThat((text) => hasParts(text, 5), "a JWE in compact form") };

export const Slot = v.strictObject({
  v: v.literal(1),
  ...ACCOUNT,
  change: Hash,
  ...PASSKEY_INPUT,
  name: words(100),
  time: Time,
  root: SEALED_ROOT.root,
});
export const SlotRemoval = v.strictObject({ v: v.literal(1), ...ACCOUNT, slot: Hash });
/** The slot with the owner key of the custodians' record (new-key.md, section 7). */
export const OwnerSlot = v.strictObject({ v: v.literal(1), ...ACCOUNT, change: Hash, set: VaultName, record: Id, key: SEALED_ROOT.root });
/** The pass of a recovery sheet (sheets.md, section 6). */
export const Pass = v.strictObject({ v: v.literal(1), ...ACCOUNT, change: Hash, set: VaultName, record: Id, key: binary(33), time: Time });
/** An account's published hybrid key (hybrid.md, section 4). */
export const HybridKeySlot = v.strictObject({ v: v.literal(1), ...ACCOUNT, change: Hash, key: binary(1216), time: Time });

export type Pass = v.InferOutput<typeof Pass>;
export type HeldPass = Pass & Pick<HeldSlot, "id" | "jws">;
export type Slot = v.InferOutput<typeof Slot>;
export type OwnerSlot = v.InferOutput<typeof OwnerSlot>;

export interface HeldSlot extends Slot {
  /** The hash of the payload. That of the JWS would not do: anybody can turn a signature into a second valid one. */
  readonly id: Hash;
  readonly jws: string;
}

/** Checks neither header nor signature. Undefined if the payload is no slot. */
export function readSlot(jws: string): HeldSlot | undefined {
  return readPayload(Slot, jws);
}

/** The same for the slot with the owner key. */
export function readOwnerSlot(jws: string): OwnerSlot | undefined {
  return readPayload(OwnerSlot, jws);
}

/** The same for a pass. */
export function readPass(jws: string): HeldPass | undefined {
  return readPayload(Pass, jws);
}

/** The same for a hybrid key. */
export function readHybridKeySlot(jws: string): (v.InferOutput<typeof HybridKeySlot> & Pick<HeldSlot, "id">) | undefined {
  return readPayload(HybridKeySlot, jws);
}

function readPayload<T>(form: v.GenericSchema<unknown, T>, jws: string): (T & Pick<HeldSlot, "id" | "jws">) | undefined {
  if (jws.length > LONGEST_SLOT || !hasParts(jws, 3)) {
    return undefined;
  }
  const payload = fromBase64Url(jws.split(".")[1] ?? "");
  try {
    return { ...readFile(form, new TextDecoder().decode(payload)), id: hashOf(payload), jws };
  } catch (thrown) {
    if (thrown instanceof FieldError) {
      return undefined;
    }
    throw thrown;
  }
}

function hasParts(compact: string, count: number): boolean {
  const parts = compact.split(".", count + 1);
  return parts.length === count && parts.every(isBase64Url);
}
