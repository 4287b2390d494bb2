import { randomBytes } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { BANK_CLIENT, VAULT_RESOURCE } from "../login/provider.js";
import { Program } from "./program.js";
import { VAULT_ID } from "./realm.js";

export interface BankPlan {
  readonly file: string;
  readonly origin: string;
  readonly app: string;
  readonly issuer: string;
  readonly clientSecret: string;
  readonly staffPassword: string;
  /** The vault's own address, with TLS. */
  readonly vault: string;
}

/** Writes the sample bank's files into a new folder inside `parent`, which has ca.pem and vault-keys.json. */
export function makeBank(parent: string, plan: BankPlan): Program {
  const folder = join(parent, "bank");
  mkdirSync(folder);
  writeFileSync(join(folder, "root.key"), randomBytes(32), { mode: 0o600 });
  writeFileSync(
    join(folder, "vault.json"),
    JSON.stringify({ vault_id: VAULT_ID, address: plan.vault, ca_file: "../ca.pem", resource: VAULT_RESOURCE }),
  );
  return new Program({
    name: "the bank",
    file: plan.file,
    folder,
    args: ["--Urls", plan.origin],
    env: {
      Bank__Address: plan.origin,
      Bank__App: `${plan.app}/`,
      Bank__Folder: "data",
      Bank__RootFile: "root.key",
      Bank__VaultFile: "vault.json",
      Bank__KeysFile: "../vault-keys.json",
      Bank__Issuer: plan.issuer,
      Bank__ClientId: BANK_CLIENT,
      Bank__ClientSecret: plan.clientSecret,
      Bank__StaffPassword: plan.staffPassword,
    },
    findAddress: async () => ((await answers(plan.origin)) ? plan.origin : undefined),
  });
}

/** The bank serves its contact file only when it has an account at the vault. */
async function answers(origin: string): Promise<boolean> {
  const response = await fetch(`${origin}/.well-known/custodian-contact.json`).catch(() => undefined);
  await response?.body?.cancel();
  if (response && !response.ok) {
    throw new Error(`the bank cannot open its account at the vault: it answers with status ${response.status}`);
  }
  return response !== undefined;
}
