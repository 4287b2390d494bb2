// Stage: web-release
/** What the nodes of version 1.0 stored. The README beside the data describes it. */
import { expect, test } from "vitest";
import { servedRelease } from "../harness/released.js";

const { set, bytes, accountOf } = servedRelease("9385c39", "https://login.quickstart.example");

test("Unlock_AtNodesOfVersion10_GivesTheKeyBack", async () => {
  const unlocked = await (await accountOf("user-0017", { custodians: set })).unlock("four words make sense");

  expect(unlocked.key).toEqual(bytes("reference.pem"));
  await unlocked.idle();
});
