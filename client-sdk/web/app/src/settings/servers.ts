import { CustodianLogKeys, CustodianSet } from "@custodian/client/custody";
import type { CustodianLogin } from "@custodian/client/login";
import { VaultPlace } from "@custodian/client/vault";
import { loginOf, type Settings, trustOf, within } from "./settings.js";

export interface Servers {
  readonly login: CustodianLogin;
  readonly custodians: CustodianSet;
  readonly vault: VaultPlace | undefined;
  readonly logKeys: CustodianLogKeys | undefined;
}

/** @throws {FieldError} It names the first field that is wrong. */
export function serversOf(settings: Settings): Servers {
  const { custodians, vault, log_keys: logKeys } = settings;
  return {
    login: loginOf(settings),
    custodians: within("custodians", () => CustodianSet.parse(custodians, trustOf(settings))),
    vault: vault && within("vault", () => VaultPlace.parse(vault, trustOf(settings))),
    logKeys: logKeys && within("log_keys", () => CustodianLogKeys.parse(logKeys)),
  };
}
