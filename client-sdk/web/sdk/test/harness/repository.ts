import { readFileSync } from "node:fs";
import { join } from "node:path";

export const ROOT = join(import.meta.dirname, "../../../../..");

const built = (project: string, program: string) => join(ROOT, project, "bin/Release/net11.0", program);

/** The programs, as `tests/run.sh` builds them. */
export const PROGRAMS = {
  node: built("custodian/Custodian.Node", "custodian"),
  vault: built("custodian/Custodian.Vault", "custodian-vault"),
  custody: built("client-sdk/programs/Custodian.Cli", "custody"),
  trial: built("custodian/testing/Custodian.Trial", "custodian-trial"),
  device: built("tests/tools/Custodian.Device", "device"),
  bank: built("client-sdk/samples/Bank", "Bank"),
};

/** A JSON file of the repository, such as the vectors that the C# tests read too. */
export function readJson(path: string): any {
  return JSON.parse(readFileSync(join(ROOT, path), "utf8"));
}
