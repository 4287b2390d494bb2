/** A sheet's recovery key follows from the key that it keeps. So a device with that key knows its sheets, and owns them. */
import { hkdf } from "@noble/hashes/hkdf.js";
import { bytesOf, equalBytes, sha256, zero } from "../base/bytes.js";
import { WORD } from "../cryptography/curve.js";
import type { Header } from "../cryptography/header.js";
import { RecordKeys } from "../cryptography/record-keys.js";

/** The caller zeroes it. */
export function recoveryKeyOf(key: Uint8Array, recordId: Uint8Array): Uint8Array {
  return hkdf(sha256, key, recordId, bytesOf("custodian/v1 sheet recovery key"), WORD);
}

/** The keys that a sheet with this record_id has if it holds this key. The caller disposes them. */
export function recordKeysOf(key: Uint8Array, recordId: Uint8Array): RecordKeys {
  const recoveryKey = recoveryKeyOf(key, recordId);
  const keys = new RecordKeys(recoveryKey, recordId);
  zero(recoveryKey);
  return keys;
}

/** @param sheet A header, or a tombstone. That has no owner key. */
export function holdsKey(
  sheet: Pick<Header, "recordId" | "commitment"> & Partial<Pick<Header, "ownerPublicKey">>,
  key: Uint8Array,
): boolean {
  const keys = recordKeysOf(key, sheet.recordId);
  keys.dispose();
  return equalBytes(keys.commitment, sheet.commitment) && equalBytes(keys.owner.publicKey, sheet.ownerPublicKey ?? keys.owner.publicKey);
}
