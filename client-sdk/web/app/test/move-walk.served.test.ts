import { compactDecrypt, importJWK } from "jose";
import { expect, test } from "vitest";
import { keyOfRoot } from "../../sdk/src/vault/formats/keyring.js";
import { VaultClient } from "../../sdk/src/vault/index.js";
import { VAULT } from "../../sdk/test/harness/line.js";
import { MOVE_STEPS } from "../src/bridge/move-steps.js";
import { finishMove, move } from "../src/engine/new-key/move-walk.js";
import { drawRoot } from "../src/engine/root.js";
import { Mover } from "./harness/levels.js";
import { Person } from "./harness/person.js";
import { shareWithBen } from "./harness/theft.js";

const nothing = () => Promise.resolve();
const inFile = (root: Uint8Array) => ({ deposit: nothing, recover: () => Promise.resolve(root) });

/** Tries every key at every JWE, and goes on with the keys that it finds inside. Returns the `dek`s that it got. */
async function loot(root: Uint8Array, traffic: string): Promise<Set<string>> {
  const sealed = new Set(traffic.match(/eyJ[\w-]+\.[\w-]*\.[\w-]{16}\.[\w-]+\.[\w-]{22}/g));
  const [keys, deks] = [[keyOfRoot(root, VAULT)] as any[], new Set<string>()];
  for (const key of keys) {
    for (const jwe of sealed) {
      const plain = (await compactDecrypt(jwe, key).catch(() => undefined))?.plaintext;
      const text = Buffer.from(plain ?? []).toString("latin1");
      if (plain && sealed.delete(jwe)) {
        [...text.matchAll(/"(own|dek)":"([\w-]+)"/g)].forEach(([, , secret]) => keys.push(Buffer.from(secret!, "base64url")));
        [...text.matchAll(/"dek":"([\w-]+)"/g)].forEach(([, dek]) => deks.add(dek!));
        for (const [jwk] of text.matchAll(/\{[^{}]*"d":[^{}]*\}/g)) {
          keys.push(await importJWK(JSON.parse(jwk), "ECDH-ES+A256KW"));
        }
      }
    }
  }
  return deks;
}

test("Move_WithAllThatTheOperatorEverHad_OpensNothingThatIsStoredAfterwards", async () => {
  let traffic = "";
  const overheard: typeof fetch = async (url, request) => {
    traffic += `\n${Buffer.from(await new Response(request!.body).arrayBuffer()).toString("latin1")}`;
    return fetch(url, request);
  };
  const former = drawRoot("service");
  const vault = await VaultClient.open(former, { ...(await new Person().vaultOptions()), fetch: overheard });
  await vault.put("before", { name: "Before" });
  const before = await loot(former, traffic);
  const next = await vault.markRoot(drawRoot("own"));

  await move(vault, { former, next }, inFile(next), nothing, nothing);
  await shareWithBen(vault, await vault.put("after", { name: "After" }));

  expect(before.size).toBe(1);
  expect(await loot(former, traffic)).toEqual(before);
  expect((await loot(next, traffic)).size).toBe(2);
});

test.each(MOVE_STEPS.filter((step) => step !== "recover"))("Move_BrokenOffBeforeAStep_GoesOnWithWhicheverRootOpens: %s", async (point) => {
  const mover = await Mover.at("own");
  const open = async (root: Uint8Array) => VaultClient.open(root, await mover.person.vaultOptions());
  const first = await open(mover.root);
  let next = await first.markRoot(drawRoot("own"));
  function dying(step: string): void {
    if (step === point) {
      throw new Error("the device has died");
    }
  }
  await expect(move(first, { former: mover.root, next }, inFile(next), nothing, dying)).rejects.toThrow("died");

  if (MOVE_STEPS.indexOf(point) > MOVE_STEPS.indexOf("deposit")) {
    await finishMove(await open(next), next, nothing, nothing);
  } else {
    const second = await open(mover.root);
    next = await second.markRoot(drawRoot("own"));
    await move(second, { former: mover.root, next }, inFile(next), nothing, nothing);
  }

  await mover.expectMovedTo(next);
});
