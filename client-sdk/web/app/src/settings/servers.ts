import { CustodianLogKeys, CustodianSet, FieldError } from "@custodian/client/custody";
import type { CustodianLogin } from "@custodian/client/login";
import { VaultPlace } from "@custodian/client/vault";
import { loginOf, type Settings, trustOf, within } from "./settings.js";

export interface Servers {
  readonly login: CustodianLogin;
  readonly custodians: CustodianSet | undefined;
  readonly service: CustodianSet | undefined;
  readonly vault: VaultPlace | undefined;
  readonly logKeys: CustodianLogKeys | undefined;
}

/** @throws {FieldError} It names the first field that is wrong. */
export function serversOf(settings: Settings): Servers {
  const { vault, log_keys: logKeys } = settings;
  const login = loginOf(settings);
  const [custodians, service] = (["custodians", "service"] as const).map((name) => {
    const file = settings[name];
    return file && within(name, () => CustodianSet.parse(file, trustOf(settings)));
  });
  // The service's public secret would use up the attempts of people who have custodians.
  if (service && service.id.replace(/\.again-[1-9]$/, "") === custodians?.id) {
    throw new FieldError("service.set_id", "another than that of custodians");
  }
  return {
    login,
    custodians,
    service,
    vault: vault && within("vault", () => VaultPlace.parse(vault, trustOf(settings))),
    logKeys: logKeys && within("log_keys", () => CustodianLogKeys.parse(logKeys)),
  };
}
