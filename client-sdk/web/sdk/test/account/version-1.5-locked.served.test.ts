// Stage: web-release
/** Restored nodes of version 1.5 locked a key after one wrong secret. The README beside the data describes it. */
import { expect, test } from "vitest";
import { servedRelease } from "../harness/released.js";

const { set, bytes, accountOf } = servedRelease("c9ee7337-locked");

test("Unlock_OfAKeyThatRestoredNodesOfVersion15Locked_GivesTheKeyBack", async () => {
  const unlocked = await (await accountOf("anna", { custodians: set })).unlock("four words make sense");

  expect(unlocked.key).toEqual(bytes("anna.key"));
  await unlocked.idle();
});
