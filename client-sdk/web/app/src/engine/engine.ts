/** The worker that has the keys. The page sees only what the features return, and ends the worker to lock the app. */
import type { OpenIdUser } from "@custodian/client/login";
import { expose } from "comlink";
import { carryProblems } from "../bridge/carry-problems.js";
import type { Publish } from "../bridge/topics.js";
import type { Settings } from "../settings/settings.js";
import { Account } from "./account/account.js";
import { findClosedServers } from "./account/closed-servers.js";
import { Entrance, loadVaultClient } from "./entrance/entrance.js";
import { PasskeyUnlocking } from "./entrance/passkey-unlocking.js";
import { Rescue } from "./entrance/rescue.js";
import { WaysIn } from "./entrance/ways-in.js";
import type { Features } from "./features.js";

export interface Engine extends Features {
  readonly life: {
    /** @param topics The worker posts `[name, value]` here. */
    start(settings: Settings, user: OpenIdUser, topics: MessagePort): void;
    /** Loads the code behind the secret, while the person types it. */
    warmUp(): Promise<void>;
  };
  readonly servers: { findClosed(): Promise<string[]> };
  readonly entrance: Entrance;
  readonly waysIn: WaysIn;
  readonly withPasskey: PasskeyUnlocking;
  readonly rescue: Rescue;
}

const engine: Partial<Engine> = {
  life: {
    start(settings, user, topics) {
      const publish: Publish = (name, value) => topics.postMessage([name, value]);
      const account = new Account(settings, user, publish);
      const entrance = new Entrance(account, async (key, session) => {
        const { featuresOfKey, featuresOfVault } = await import("./features.js");
        Object.assign(engine, featuresOfKey(key), session && featuresOfVault(session));
      });
      const withPasskey = new PasskeyUnlocking(account, entrance);
      // If the vault fails, the person has the other ways in, and they say what is wrong.
      withPasskey.look().catch(() => undefined);
      const servers: Engine["servers"] = { findClosed: () => findClosedServers(account.servers) };
      Object.assign(engine, {
        servers,
        entrance,
        withPasskey,
        waysIn: new WaysIn(account, entrance),
        rescue: new Rescue(account, entrance),
      });
    },
    async warmUp() {
      await Promise.all([import("./features.js"), loadVaultClient()]);
    },
  },
};

export function serve(port: MessagePort): void {
  carryProblems();
  expose(engine, port);
}
