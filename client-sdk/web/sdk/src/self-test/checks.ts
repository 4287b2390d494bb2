/** Each check runs the SDK's own code on public values, and throws if the result is wrong. */
import { create } from "@bufbuild/protobuf";
import { p256 } from "@noble/curves/nist.js";
import { type AppStorage, notesIn } from "../account/app-storage.js";
import { IndexedDbNoteStore } from "../account/notes.js";
import { equalBytes, randomBytes, sha256, toHex } from "../base/bytes.js";
import { multiplyX, scalarFrom } from "../cryptography/curve.js";
import { openEnvelope, sealEnvelope } from "../cryptography/envelope.js";
import { SecretPayloadSchema } from "../generated/custodian/v1/messages_pb.js";

const BYTES = Uint8Array.from({ length: 32 }, (_, at) => 8 * at);
const ENVELOPE_HASH = "d38afc75d65eb2bdf49b109be6eef05e084dfe4aec39239a369bcf4226f4906b";

export function checkRuntime(): void {
  const missing = [
    ...["TextDecoder", "atob", "fetch", "crypto"].filter((name) => !(name in globalThis)),
    ...["toReversed", "findLast", "at"].filter((name) => !(name in [])).map((name) => `Array.prototype.${name}`),
    ...("asyncIterator" in Symbol ? [] : ["Symbol.asyncIterator"]),
  ];
  ensure(missing.length === 0, `these are missing: ${missing.join(", ")}`);
}

export function checkRandom(): void {
  ensure(!equalBytes(randomBytes(32), randomBytes(32)), "crypto.getRandomValues repeats itself");
}

export async function checkCurve(): Promise<void> {
  const { BASE } = p256.Point;
  // The result for 379 begins with a zero byte, which some libraries drop.
  for (const scalar of [scalarFrom(BYTES), 379n]) {
    ensure(equalBytes(await multiplyX(BASE, scalar), BASE.multiply(scalar).toBytes().subarray(1)), "ECDH gives a wrong result");
  }
}

export async function checkEnvelope(): Promise<void> {
  const place = { accountId: BYTES, recordId: BYTES, generation: 1n };
  const payload = create(SecretPayloadSchema, { secret: BYTES, label: "Grüße 🔑" });
  const envelope = await sealEnvelope(BYTES, place, payload, BYTES.subarray(4, 16));
  ensure(toHex(sha256(envelope)) === ENVELOPE_HASH, "encryption gives a wrong result");
  ensure((await openEnvelope(BYTES, place, envelope))?.label === payload.label, "decryption or TextDecoder gives a wrong result");
  ensure(!(await openEnvelope(BYTES, { ...place, generation: 2n }, envelope)), "decryption accepts a forgery");
}

export async function checkStorage(storage: AppStorage | undefined): Promise<void> {
  ensure(storage !== undefined || typeof indexedDB !== "undefined", "this device has no IndexedDB, so pass the option storage");
  const notes = storage ? notesIn(storage, "self-test") : new IndexedDbNoteStore("self-test");
  await notes.note({ restart: 1 });
  ensure((await notes.read()).restart === 1, "a stored item is lost");
  await notes.forget();
  ensure((await notes.read()).restart === undefined, "a removed item stays");
}

function ensure(isRight: boolean, problem: string): void {
  if (!isRight) {
    throw new Error(problem);
  }
}
