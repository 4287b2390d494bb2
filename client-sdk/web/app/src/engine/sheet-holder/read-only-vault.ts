import type { VaultClient } from "@custodian/client/vault";
import { ProblemError } from "../../bridge/problem.js";
import type { Publish } from "../../bridge/topics.js";
import type { OpenVault } from "../account/session.js";
import { Export } from "../protection/export.js";
import { Items } from "../items/items.js";
import { Transfers } from "../items/transfers.js";

/** A vault that a recovery sheet has opened. It shares nothing with the person who is signed in, or with other tabs. */
export class ReadOnlyVault implements OpenVault {
  readonly account: OpenVault["account"];
  readonly features = { export: new Export(this), items: new Items(this), transfers: new Transfers(this) };

  constructor(
    readonly vault: VaultClient,
    publish: Publish,
  ) {
    let running = 0;
    this.account = {
      publish,
      async busy(work) {
        publish("busy", ++running);
        try {
          return await work();
        } finally {
          publish("busy", --running);
        }
      },
    };
  }

  change(): Promise<never> {
    return Promise.reject(ProblemError.of("vault.refused"));
  }
}
