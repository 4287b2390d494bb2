import { expect, test } from "vitest";
import { fromBase64Url } from "../../src/base/base64.js";
import { unshared } from "../../src/base/bytes.js";
import { kekOf, openRoot } from "../../src/vault/slots/sealing.js";
import { readSlot } from "../../src/vault/formats/slot.js";
import { signedSlots, slotRemovals } from "../../src/vault/slots/slots.js";
import { readJson } from "../harness/repository.js";

const vector = readJson("docs/spec/vectors/slot.json");

const touch = () => ({ rpId: vector.rp_id, credential: vector.credential, salt: vector.salt, output: unshared(fromBase64Url(vector.prf)) });
const payloadOf = (jws: string) => Buffer.from(jws.split(".")[1]!, "base64url").toString();

test("Slot_OfTheVector_HasItsKekIdAndRoot", async () => {
  const slot = await signedSlots.verify(vector.slot.jws, vector.signing);

  expect(kekOf(touch(), vector)).toEqual(fromBase64Url(vector.kek));
  expect(await openRoot([slot], touch(), vector)).toEqual(fromBase64Url(vector.root));
  expect([readSlot(vector.slot.jws)?.id, readSlot(vector.flipped)?.id]).toEqual([vector.id, vector.id]);
});

test("SlotAndRemoval_SignedAgain_HaveThePayloadsOfTheVector", async () => {
  const slot = await signedSlots.verify(vector.slot.jws, vector.signing);
  const removal = await slotRemovals.verify(vector.removal.jws, vector.signing);

  expect(payloadOf(await signedSlots.sign(slot, vector.signing))).toBe(vector.slot.payload);
  expect(payloadOf(await slotRemovals.sign(removal, vector.signing))).toBe(vector.removal.payload);
});
