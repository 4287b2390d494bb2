import { createHash, generateKeyPairSync, randomBytes } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { PROGRAMS } from "../../../sdk/test/harness/repository.js";
import { run } from "../../../sdk/test/harness/servers.js";
import { example } from "./site.js";

function keyText(name: string, type: number, key: Buffer, hashed: Buffer[]): string {
  const id = createHash("sha256")
    .update(Buffer.concat([...hashed, key]))
    .digest("hex")
    .slice(0, 8);
  return `${name}+${id}+${Buffer.concat([Buffer.of(type), key]).toString("base64")}`;
}

function logKeys(server: string): object {
  const log = generateKeyPairSync("ec", { namedCurve: "P-256" }).publicKey.export({ type: "spki", format: "der" });
  const witness = `${server}/witness`;
  return { [server]: [keyText(`${server}/log`, 2, log, []), keyText(witness, 4, randomBytes(32), [Buffer.from(`${witness}\n\x04`)])] };
}

/** Writes the card of a node. The entry's fields replace the usual ones. */
export function writeCard(file: string, id: string, set: string, entry = {}): void {
  const node = { node_id: id, region: id, operator: "Acme", address: `https://${id}.example:8443`, ...entry };
  writeFileSync(file, JSON.stringify({ sets: [set], node, log_keys: logKeys(id) }));
}

/** Writes the cards that the description of the operators' page names, and gives that description. */
export function writeCards(folder: string): any {
  for (const id of ["node-1", "node-2", "node-3"]) {
    writeCard(join(folder, `${id}.json`), id, "acme");
  }
  const vault = { vault_id: "vault", address: "https://vault.example:8444" };
  writeFileSync(join(folder, "vault-card.json"), JSON.stringify({ vault, log_keys: logKeys("vault") }));
  return JSON.parse(example("json", "deployment"));
}

/** Runs `custody deployment make` into the folder `out`, under the strictest umask. */
export async function makeDeployment(folder: string, description: object, app: string): Promise<void> {
  writeFileSync(join(folder, "deployment.json"), JSON.stringify(description));
  const command = [PROGRAMS.custody, "deployment", "make", "deployment.json", "--out", "out", "--app", app];
  await run("sh", ["-c", 'umask 077 && exec "$@"', "sh", ...command], { cwd: folder });
}
