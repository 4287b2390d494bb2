/** The worker that has the keys. The page sees only what the features return, and ends the worker to lock the app. */
import type { OpenIdUser } from "@custodian/client/login";
import { expose } from "comlink";
import type { Settings } from "../settings/settings.js";
import { Account } from "./account.js";
import { carryProblems } from "./bridge.js";
import { Entrance } from "./entrance.js";
import type { Features } from "./features.js";
import type { Publish } from "./topics.js";

export interface Engine extends Features {
  readonly life: {
    /** @param topics The worker posts `[name, value]` here. */
    start(settings: Settings, user: OpenIdUser, topics: MessagePort): void;
  };
  readonly entrance: Entrance;
}

const engine: Partial<Engine> = {
  life: {
    start(settings, user, topics) {
      const publish: Publish = (name, value) => topics.postMessage([name, value]);
      const account = new Account(settings, user, publish);
      // The first screen does not wait for the features. They load while the person types.
      let features = import("./features.js");
      const entrance = new Entrance(account, async (key, session) => {
        features = features.catch(() => import("./features.js"));
        const { featuresOfKey, featuresOfVault } = await features;
        Object.assign(engine, featuresOfKey(key), session && featuresOfVault(session));
      });
      Object.assign(engine, { entrance });
    },
  },
};

carryProblems();
expose(engine);
