/** The nodes and the vault that deploy/demo.sh has set up in a folder. */
import { readdirSync, writeFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { readJsonFile } from "../site/files.js";
import { Program } from "./program.js";

export const SET_ID = "demo";
export const SERVICE_SET_ID = "demo-service";
export const THRESHOLD = 3;
export const VAULT_ID = "vault.example";

/** Made up, one for each custodian. */
export const OPERATORS = ["Alder Trust", "Birch & Sons", "Cedar Cooperative", "Dogwood Notaries", "Elm Foundation"] as const;

export interface Server {
  readonly id: string;
  readonly program: Program;
  /** What `log keys --json` prints. */
  readonly logKeys: object;
}

export interface Custodian extends Server {
  readonly operator: string;
  readonly region: string;
}

/** @param settingsOf Gives the settings that replace those of the same name in a custodian's file. */
export function findCustodians(folder: string, file: string, settingsOf: (operator: string) => object): Custodian[] {
  const names = readdirSync(folder).filter((name) => name.startsWith("node-"));
  return names.sort().map((id, at) => {
    const operator = OPERATORS[at] ?? id;
    return { ...findNode(folder, id, file, settingsOf(operator)), operator, region: id.slice(id.indexOf(".") + 1) };
  });
}

/** The one node with which the vault's operator keeps keys itself. */
export function findService(folder: string, file: string, settings: object): Server {
  return findNode(folder, "keys.acme", file, { ...settings, sets: [SERVICE_SET_ID] });
}

function findNode(folder: string, id: string, file: string, settings: object): Server {
  return {
    id,
    program: serverIn(join(folder, id), { name: id, file, config: "node.json", settings }),
    logKeys: readJsonFile(join(folder, id, "log-keys.json")),
  };
}

export function findVault(folder: string, file: string, settings: object): Server {
  return {
    id: VAULT_ID,
    program: serverIn(join(folder, "server"), { name: "the vault", file, config: "vault.json", settings }),
    logKeys: readJsonFile(join(folder, "vault-keys.json")),
  };
}

function serverIn(
  folder: string,
  { name, file, config, settings }: { name: string; file: string; config: string; settings: object },
): Program {
  writeFileSync(join(folder, config), JSON.stringify({ ...readJsonFile(join(folder, config)), ...settings }, null, 2));
  return new Program({
    name,
    file,
    folder,
    args: ["serve", "--config", config, "--ready-file", "address"],
    env: { SOFTHSM2_CONF: join(folder, "softhsm2.conf") },
    findAddress: async () => (await readFile(join(folder, "address"), "utf8").catch(() => "")).trim() || undefined,
  });
}
