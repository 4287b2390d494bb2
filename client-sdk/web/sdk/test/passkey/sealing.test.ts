import { readFileSync } from "node:fs";
import { join } from "node:path";
import { decodeJwt } from "jose";
import { expect, test } from "vitest";
import { toBase64Url } from "../../src/base/base64.js";
import { bytesOf, randomBytes } from "../../src/base/bytes.js";
import { createPasskey, FieldError, openRoot, parseSealedRoot, sealRoot } from "../../src/entries/passkey.js";
import { Draws } from "../harness/draws.js";
import { ROOT } from "../harness/repository.js";
import { drawPasskey } from "./touches.js";

const OWNER = { vault: "vault-1", iss: "https://login.example", sub: "alex" };
const ZEROS = new Uint8Array(32);

test.each([32, 4095, 4096])("SealRoot_Of %i bytes, stored as JSON_OpensAndZeroesBothOutputs", async (length) => {
  const [root, touch] = [randomBytes(length), drawPasskey()];
  const [first, second] = [touch(), touch()];

  const stored = JSON.stringify(await sealRoot(root, first, OWNER));

  expect(await openRoot([parseSealedRoot(stored)], second, OWNER)).toEqual(root);
  expect([first.output, second.output]).toEqual([ZEROS, ZEROS]);
});

test("OpenRoot_ASlotOfTheThirdRelease_GivesItsRoot", async () => {
  const stored = (name: string) => readFileSync(join(ROOT, "tests/suites/Custodian.EndToEnd.Tests/Released/469ac0ce", name));
  const { vault, iss, sub, credential, salt, root } = decodeJwt<any>(stored("clara-slot.jws").toString());
  const touch = { rpId: "app.example", credential, salt, output: new Uint8Array(32).fill(3) };

  const opened = await openRoot([parseSealedRoot({ credential, salt, root })], touch, { vault, iss, sub });

  expect(opened).toEqual(Uint8Array.from(stored("clara-root.key")));
});

test("SealRoot_WithATouchThatWasUsed_RefusesTheKeyOfZeros", async () => {
  const touch = drawPasskey()();
  await sealRoot(randomBytes(32), touch, OWNER);

  await expect(sealRoot(randomBytes(32), touch, OWNER)).rejects.toMatchObject({ field: "touch.output" });
});

test("OpenRoot_WithAnyOtherPartOfTheKek_GivesNothing", async () => {
  const [touch, other] = [drawPasskey(), drawPasskey()()];
  const sealed = await sealRoot(randomBytes(32), touch(), OWNER);

  for (const changes of [{ output: other.output }, { salt: other.salt }, { rpId: "other.example" }]) {
    expect(await openRoot([sealed], touch(changes), OWNER)).toBeUndefined();
  }
  const { credential } = other;
  expect(await openRoot([{ ...sealed, credential }], touch({ credential }), OWNER)).toBeUndefined();
  for (const changes of [{ vault: "vault-2" }, { iss: "https://other.example" }, { sub: "ben" }]) {
    expect(await openRoot([sealed], touch(), { ...OWNER, ...changes })).toBeUndefined();
  }
});

test("OpenRoot_OnePasskeyHasTwoOutputs_EachOpensItsSlot", async () => {
  const [root, touch, output] = [randomBytes(32), drawPasskey(), randomBytes(32)];
  const overQrCode = () => touch({ output: Uint8Array.from(output) });
  const sealed = [await sealRoot(root, touch(), OWNER), await sealRoot(root, overQrCode(), OWNER)];

  expect([await openRoot(sealed, touch(), OWNER), await openRoot(sealed, overQrCode(), OWNER)]).toEqual([root, root]);
});

test("ParseSealedRoot_Mutated_IsRefusedOrOpensNothing", async () => {
  const [draws, touch] = [new Draws("sealed root"), drawPasskey()];
  const sealed = await sealRoot(randomBytes(32), touch(), OWNER);

  for (let round = 0; round < 100; round++) {
    const field = draws.pick(["credential", "salt", "root"] as const);
    const changed = { ...sealed, [field]: new TextDecoder().decode(draws.mutate(bytesOf(sealed[field]))) };
    const opening = async () => openRoot([parseSealedRoot(changed)], touch({ salt: changed.salt }), OWNER);
    expect(
      await opening().catch((thrown) => (thrown instanceof FieldError && thrown.field === field ? undefined : thrown)),
    ).toBeUndefined();
  }
  expect(() => parseSealedRoot({ ...sealed, credential: toBase64Url(randomBytes(15)) })).toThrow("credential should be 16 to 1023 bytes");
});

test("CreatePasskey_OutsideAWindow_SaysThatItIsUnsupported", async () => {
  await expect(createPasskey({ appName: "Acme", userName: "alex", rpId: "vault.example" })).rejects.toMatchObject({
    failure: "unsupported",
  });
});
