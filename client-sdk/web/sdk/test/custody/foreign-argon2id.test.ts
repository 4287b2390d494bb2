import { expect, test } from "vitest";
import { bytesOf } from "../../src/base/bytes.js";
import { stretchHere } from "../../src/cryptography/argon2id.js";
import { stretch } from "../../src/custody/secrets/stretching.js";
import type { Argon2id } from "../../src/entries/index.js";

const KDF = { salt: new Uint8Array(16), memoryKib: 128, iterations: 1, parallelism: 1 };
const SECRET = "four words make sense";
const right: Argon2id = async (secret, salt, cost) => (await stretchHere({ ...cost, secret: secret.slice(), salt }))!;

test("Stretch_WithTheAppsArgon2id_GivesTheUsualResultAndZeroesTheAppsCopies", async () => {
  const typed = bytesOf(SECRET);
  let seen: Uint8Array[] = [];

  const stretching = stretch(typed, KDF, undefined, async (secret, ...rest) => (seen = [secret, await right(secret, ...rest)])[1]!);
  typed.fill(0);

  expect(await stretching).toEqual(await stretch(bytesOf(SECRET), KDF));
  expect(seen).toEqual([new Uint8Array(SECRET.length), new Uint8Array(32)]);
});

test("Stretch_WithAWrongArgon2id_NamesTheOption", async () => {
  const wrongOnes: Argon2id[] = [
    (secret, salt, cost) => right(secret, salt, { ...cost, parallelism: 1 }),
    (secret, salt, cost) => right(secret, bytesOf(Buffer.from(salt).toString()), cost),
    (secret, salt, cost) => right(bytesOf(Buffer.from(secret).toString("latin1")), salt, cost),
    async (...input) => Buffer.from(await right(...input)).toString("hex") as never,
  ];

  for (const wrong of wrongOnes) {
    await expect(stretch(bytesOf(SECRET), KDF, undefined, wrong)).rejects.toThrow("the option argon2id");
  }
});

test("Stretch_TheAppsArgon2idFailsOnlyAtTheRealCost_IsTooLittleMemory", async () => {
  for (const failure of [() => Promise.reject(new Error("no memory")), async () => new Uint8Array()]) {
    const small: Argon2id = (secret, salt, cost) => (cost.memoryKib < KDF.memoryKib ? right(secret, salt, cost) : failure());

    await expect(stretch(bytesOf(SECRET), KDF, undefined, small)).rejects.toMatchObject({ name: "TooLittleMemoryError" });
  }
});
