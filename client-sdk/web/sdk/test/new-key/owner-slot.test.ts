import { expect, test } from "vitest";
import { fromBase64Url } from "../../src/base/base64.js";
import { openOwnerSlot, ownerSlots } from "../../src/vault/formats/owner-slot.js";
import { readJson } from "../harness/repository.js";

const vector = readJson("docs/spec/vectors/owner-slot.json");

test("OwnerSlot_OfTheVector_OpensOnlyForItsSetAndHasItsPayload", async () => {
  const [slot, root] = [await ownerSlots.verify(vector.slot.jws, vector.signing), fromBase64Url(vector.root)];

  expect(await openOwnerSlot(slot, root)).toEqual(fromBase64Url(vector.owner_key));
  expect(await openOwnerSlot({ ...slot, set: "set.example" }, root)).toBeUndefined();
  expect(Buffer.from((await ownerSlots.sign(slot, vector.signing)).split(".")[1]!, "base64url").toString()).toBe(vector.slot.payload);
});
