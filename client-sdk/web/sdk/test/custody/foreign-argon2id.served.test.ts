import { expect, test } from "vitest";
import { stretchHere } from "../../src/cryptography/argon2id.js";
import type { Argon2id } from "../../src/entries/index.js";
import { User } from "../harness/user.js";

test("Enroll_TheAppsArgon2idSilentlyCapsItsMemory_StoresNothing", async () => {
  const argon2id: Argon2id = async (secret, salt, cost) =>
    (await stretchHere({ ...cost, memoryKib: Math.min(cost.memoryKib, 1024), secret: secret.slice(), salt }))!;
  const device = new User().device({ argon2id, stretching: undefined });

  await expect(device.enroll(new Uint8Array(32).fill(1), "four words make sense")).rejects.toThrow("wrong at the default cost");

  expect((await device.describe()).record).toBeUndefined();
});
