import { readFileSync } from "node:fs";
import { join } from "node:path";

export const ROOT = join(import.meta.dirname, "../../../../..");

/** The programs, as `tests/run.sh` builds them. */
export const PROGRAMS = {
  node: join(ROOT, "custodian/Custodian.Node/bin/Release/net10.0/custodian"),
  vault: join(ROOT, "custodian/Custodian.Vault/bin/Release/net10.0/custodian-vault"),
  custody: join(ROOT, "client-sdk/programs/Custodian.Cli/bin/Release/net10.0/custody"),
  trial: join(ROOT, "custodian/testing/Custodian.Trial/bin/Release/net10.0/custodian-trial"),
  device: join(ROOT, "tests/tools/Custodian.Device/bin/Release/net10.0/device"),
};

/** A JSON file of the repository, such as the vectors that the C# tests read too. */
export function readJson(path: string): any {
  return JSON.parse(readFileSync(join(ROOT, path), "utf8"));
}
