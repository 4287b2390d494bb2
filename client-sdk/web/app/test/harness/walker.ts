import { expect } from "vitest";
import { VaultClient } from "../../../sdk/src/vault/index.js";
import { Line, VAULT } from "../../../sdk/test/harness/line.js";
import { realm } from "../../../sdk/test/harness/user.js";
import { NewKeyFile } from "../../src/engine/account/key-file.js";
import { HeldKey } from "../../src/engine/account/session.js";
import { TheftWalk } from "../../src/engine/new-key/theft-walk.js";
import { type Person, SECRET } from "./person.js";
import { breakAt, NEW_SECRET, THIRD_SECRET, Victim } from "./theft.js";

export const NODES = realm.set.nodes.map(({ node_id }) => node_id);

export const unwatched = (): void => undefined;

/** The engine's walk on a new device, without a browser. */
export async function look(person: Person, secret: string, line = new Line()): Promise<TheftWalk> {
  const custody = await person.custody({ fetch: line.fetch });
  const recovered = await custody.recover(secret);
  await recovered.settlement;
  const vault = await VaultClient.open(recovered.privateKey, { ...(await person.vaultOptions()), fetch: line.fetch });
  return TheftWalk.look(
    new HeldKey({ publish: unwatched, newKeyFile: new NewKeyFile() } as never, custody as never, recovered as never),
    vault as never,
    secret,
  );
}

/** @param reached How many servers still get the call at which the device dies. */
export async function brokenOff(point: string, reached = 0): Promise<Victim> {
  const victim = await Victim.make();
  const line = new Line();
  const walk = await look(victim.person, SECRET, line);
  const isReached = breakAt(point);
  const lucky = new Set(point.startsWith("Change") ? [VAULT].slice(0, reached) : NODES.slice(0, reached));
  line.on([...NODES, VAULT], undefined, async ({ method, node }, send) => {
    if (!isReached(method)) {
      return send();
    }
    if (point.startsWith(method) && lucky.delete(node)) {
      await (await send()).arrayBuffer();
    }
    throw new TypeError("the device has died");
  });
  await expect(walk.begin(NEW_SECRET, unwatched)).rejects.toThrow();
  return victim;
}

/** The former secret begins again, and the new one goes on. */
export async function finish(victim: Victim, secret: "former" | "new"): Promise<void> {
  const walk = await look(victim.person, secret === "new" ? NEW_SECRET : SECRET);
  expect(walk.choice.goingOn !== undefined).toBe(secret === "new");
  await (secret === "new" ? walk.goOn(unwatched) : walk.begin(THIRD_SECRET, unwatched));
  await victim.expectSafe(secret === "new" ? NEW_SECRET : THIRD_SECRET);
}
