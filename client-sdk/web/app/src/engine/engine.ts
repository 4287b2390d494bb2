/** The worker that has the keys. The page sees only what the features return, and ends the worker to lock the app. */
import type { OpenIdUser } from "@custodian/client/login";
import { expose } from "comlink";
import { carryProblems } from "../bridge/carry-problems.js";
import { ProblemError } from "../bridge/problem.js";
import type { Publish } from "../bridge/topics.js";
import { serversOf } from "../settings/servers.js";
import type { Settings } from "../settings/settings.js";
import { Account } from "./account/account.js";
import { findClosedServers } from "./account/closed-servers.js";
import { Entrance } from "./entrance/entrance.js";
import { PasskeyUnlocking } from "./entrance/passkey-unlocking.js";
import { Rescue } from "./entrance/rescue.js";
import { WaysIn } from "./entrance/ways-in.js";
import type { Features } from "./features.js";
import type { HeldSheet, SignedIn } from "./sheet-holder/held-sheet.js";
import { SheetWatch } from "./sheets/watch.js";

export interface Engine extends Features {
  readonly life: {
    /**
     * @param user Without one, the worker serves only the holder of a recovery sheet.
     * @param topics The worker posts `[name, value]` here.
     */
    start(settings: Settings, user: OpenIdUser | undefined, topics: MessagePort): void;
    /** Loads the code behind the secret, and on a new device the list, while the person types it. */
    warmUp(): Promise<void>;
    /** Adds `heldSheet`. */
    loadHeldSheet(): Promise<void>;
    /**
     * Opens the vault with the record of a tab that stays unlocked, or else finds out where the person stands.
     * @param keepMs How long the record lasts from now on. With 0, it ends and opens nothing.
     * @returns Whether the record has opened it.
     */
    enter(record: string | null, keepMs: number): Promise<boolean>;
    /** Makes the worker refuse every later call but `forget`, and ends the tab's record. Work that is running goes on. */
    lock(record: string | null): Promise<void>;
    /** Zeroes all keys, and then does the same as `lock`. */
    forget(record: string | null): Promise<void>;
  };
  readonly servers: { findClosed(): Promise<string[]> };
  readonly entrance: Entrance;
  readonly waysIn: WaysIn;
  readonly withPasskey: PasskeyUnlocking;
  readonly rescue: Rescue;
  readonly sheetWatch: SheetWatch;
  readonly heldSheet: HeldSheet;
}

let redeem: ((record: string, keepMs: number) => Promise<boolean>) | undefined;
let makeHeldSheet: () => Promise<HeldSheet>;
/** Undefined until the worker is locked. It settles when the tab's record has ended. */
let locked: Promise<unknown> | undefined;

const engine: { -readonly [Feature in keyof Engine]?: Engine[Feature] } = {
  life: {
    start(settings, user, topics) {
      const publish: Publish = (name, value) => topics.postMessage([name, value]);
      const signedIn = user && startEntrance(new Account(settings, user, publish));
      engine.servers = { findClosed: () => findClosedServers(serversOf(settings)) };
      makeHeldSheet = async () => {
        const { HeldSheet } = await import("./sheet-holder/held-sheet.js");
        return new HeldSheet(settings, publish, signedIn, ({ features }) => Object.assign(engine, features));
      };
    },
    async warmUp() {
      await Promise.all([import("./features.js"), engine.entrance?.readAhead()]);
    },
    async loadHeldSheet() {
      engine.heldSheet ??= await makeHeldSheet();
    },
    async enter(record, keepMs) {
      if (record && (await redeem?.(record, keepMs))) {
        return true;
      }
      await engine.entrance?.look();
      return false;
    },
    lock,
    async forget(record) {
      engine.entrance?.forget();
      engine.heldSheet?.forget();
      return lock(record);
    },
  },
};

async function lock(record: string | null): Promise<void> {
  await (locked ??= Promise.resolve(record && redeem?.(record, 0)));
}

/** Every call from the page passes here, so no feature needs a check of its own. */
function reach(all: typeof engine, feature: keyof Engine): unknown {
  if (locked && feature !== "life") {
    throw ProblemError.of("cancelled");
  }
  return locked ? { forget: (record: null) => all.life?.forget(record) } : all[feature];
}

function startEntrance(account: Account): SignedIn {
  const sheetWatch = new SheetWatch(account);
  // Nothing waits for this. If it fails, unlocking looks again.
  sheetWatch.look().catch(() => undefined);
  const entrance = new Entrance(account, async (key, session) => {
    const { featuresOfKey, featuresOfVault } = await import("./features.js");
    Object.assign(engine, featuresOfKey(key), session && featuresOfVault(session, sheetWatch));
  });
  redeem = async (record, keepMs) => (await import("./entrance/stay-unlocked.js")).redeemRecord(account, entrance, record, keepMs);
  const withPasskey = new PasskeyUnlocking(account, entrance);
  // If the vault fails, the person has the other ways in, and they say what is wrong.
  withPasskey.look().catch(() => undefined);
  const [waysIn, rescue] = [new WaysIn(account, entrance), new Rescue(account, entrance)];
  Object.assign(engine, { entrance, withPasskey, waysIn, rescue, sheetWatch });
  return { account, waysIn, rescue, sheetWatch };
}

export function serve(port: MessagePort): void {
  carryProblems();
  expose(new Proxy(engine, { get: reach }), port);
}
