/** The walk to a new key on a new device, with a person who answers as the test says. */
import { expect } from "vitest";
import { type LockOut, type NewKeyOptions, type NewKeyQuestions, replaceKey } from "../../src/entries/new-key.js";
import { Line, VAULT } from "./line.js";
import { NEW_SECRET, Owner, THIRD_SECRET } from "./owner.js";
import { SECRET } from "./person.js";
import { realm } from "./user.js";

export const NODES = realm.set.nodes.map(({ node_id }) => node_id);

/** The calls that change something after a theft at the custodians, in their order. The others go to every node. */
export const CHANGING = ["EndLogins", "Change 1", "Change 2", "Deposit", "Activate", "Evaluate 2", "Change 3", "Change 4", "Retire"];

export const isDeposited = (point: string): boolean => CHANGING.indexOf(point) > CHANGING.indexOf("Deposit");

/**
 * Tells when a walk has reached a call. From then on, it has reached every call, as if the device had died.
 * @param point A method. A number behind it counts the calls to one server.
 */
export function breakAt(point: string): (method: string, server: string) => boolean {
  const [wanted, number = 1] = point.split(" ");
  const counts = new Map<string, number>();
  let isReached = false;
  return (method, server) => {
    counts.set(server, (counts.get(server) ?? 0) + Number(method === wanted));
    return (isReached ||= counts.get(server) === Number(number));
  };
}

export class Walker {
  readonly line = new Line();
  /** The questions, in their order. */
  readonly asked: string[] = [];
  /** The keys that the person has saved, as `former` or `new`, and the new key's `file`. */
  readonly files: Record<string, Uint8Array> = {};
  lockOut: LockOut | undefined;

  constructor(
    readonly owner: Pick<Owner, "person" | "holder" | "root">,
    private readonly secrets = { present: SECRET, former: SECRET, new: NEW_SECRET },
  ) {}

  /** By default a theft, on a device that has the root only if it is in the person's file. */
  async walk(options: Partial<NewKeyOptions> = {}, answers: Partial<NewKeyQuestions> = {}): Promise<Uint8Array> {
    return replaceKey({ ...(await this.options(answers)), ...options });
  }

  async options(answers: Partial<NewKeyQuestions> = {}): Promise<NewKeyOptions> {
    const { person, holder, root } = this.owner;
    const { fetch } = this.line;
    const noting = <T>(question: string, answer: T): T => (this.asked.push(question), answer);
    const ask: NewKeyQuestions = {
      secret: (which) => noting(`${which} secret`, this.secrets[which]),
      isOwnWalk: () => noting("own walk", true),
      giveUpOthers: () => noting("give up", true),
      newFile: (key) => noting("new file", (this.files.file = key).slice()),
      saveKey: async ({ which, isRequired, read }) => {
        this.asked.push(`${isRequired ? "require" : "offer"} ${which} key`);
        this.files[which] = (await read()).slice();
        return true;
      },
    };
    return {
      ...{ goal: "theft", holder, root: holder === "own" ? root : undefined, ask: { ...ask, ...answers } },
      custodians: await person.custody({ fetch }),
      service: await person.service({ fetch }),
      vault: { ...(await person.vaultOptions()), fetch },
      onLockOut: (lockOut) => (this.lockOut = lockOut),
    };
  }

  /** @param reached How many servers still get the call at which the device dies. */
  dieAt(point: string, reached = 0): this {
    const isReached = breakAt(point);
    const lucky = new Set(point.startsWith("Change") ? [VAULT].slice(0, reached) : NODES.slice(0, reached));
    this.line.on([...NODES, VAULT], undefined, async ({ method, node }, send) => {
      if (!isReached(method, node)) {
        return send();
      }
      if (point.startsWith(method) && lucky.delete(node)) {
        await (await send()).arrayBuffer();
      }
      throw new TypeError("the device has died");
    });
    return this;
  }
}

/** A theft at the custodians whose walk has died at a call. */
export async function brokenOff(point: string, reached = 0): Promise<Owner> {
  const owner = await Owner.at("custodians");
  await expect(new Walker(owner).dieAt(point, reached).walk()).rejects.toThrow();
  return owner;
}

/** A second try, with one of the two secrets. */
export function withSecret(owner: Owner, secret: "former" | "new"): Walker {
  return new Walker(owner, { present: secret === "new" ? NEW_SECRET : SECRET, former: SECRET, new: THIRD_SECRET });
}

/** The former secret begins again, and the new one goes on. */
export async function finish(owner: Owner, secret: "former" | "new"): Promise<void> {
  owner.person.signInAgain();
  const walker = withSecret(owner, secret);
  await walker.walk();
  expect(walker.asked.includes("new secret")).toBe(secret === "former");
  await owner.expectSafe(secret === "new" ? NEW_SECRET : THIRD_SECRET);
}
