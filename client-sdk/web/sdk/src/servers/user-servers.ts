import type { CustodianClient } from "../custody/client.js";
import type { CallOptions } from "../custody/options.js";
import type { ServiceCustody } from "../custody/service-custody.js";
import type { VaultOptions } from "../vault/options.js";

/** All servers that accept the user's login. Leave out those that the app does not have. */
export interface UserServers extends CallOptions {
  readonly custodians?: CustodianClient;
  readonly service?: ServiceCustody;
  readonly vault?: VaultOptions;
}
