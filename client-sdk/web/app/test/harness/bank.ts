/** Runs the sample bank against the servers that all tests share. */
import { spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { type AddressInfo, connect, createServer } from "node:net";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { pipeline, type Readable } from "node:stream";
import { PROGRAMS } from "../../../sdk/test/harness/repository.js";
import { APP } from "../../../sdk/test/harness/servers.js";
import { realm, User } from "../../../sdk/test/harness/user.js";

export const STAFF_PASSWORD = "a password for the staff";

/** @param settings They replace the usual variables. */
export async function startBank(settings: object = {}) {
  const folder = await new User().home();
  await writeFile(join(folder, "root.key"), randomBytes(32));

  // The bank must know its address before it starts. So this process holds that port, and passes the connections on.
  const door = createServer((visitor) => void port.then((own) => pipeline(visitor, connect(own, "127.0.0.1"), visitor, () => undefined)));
  await once(door.listen(0, "127.0.0.1"), "listening");
  const domain = `localhost:${(door.address() as AddressInfo).port}`;
  const env = {
    ...process.env,
    no_proxy: "localhost,127.0.0.1",
    Bank__Address: `http://${domain}`,
    Bank__App: `${APP}/`,
    Bank__Folder: "data",
    Bank__RootFile: "root.key",
    Bank__VaultFile: join(realm.folder, "vault.json"),
    Bank__KeysFile: join(realm.folder, "vault-keys.json"),
    Bank__TokenFile: `tokens/${realm.vault.vault_id}.jwt`,
    Bank__StaffPassword: STAFF_PASSWORD,
    Vault__AttemptTimeout: "00:02:00",
    ...settings,
  };
  const bank = spawn(PROGRAMS.bank, ["--Urls", "http://127.0.0.1:0"], { cwd: folder, env, stdio: ["ignore", "pipe", "inherit"] });
  const ended = once(bank, "exit");
  const port = portIn(bank.stdout);
  await Promise.race([port, ended.then(() => port)]);
  return {
    domain,
    address: `http://${domain}`,
    async stop() {
      door.close();
      bank.kill("SIGKILL");
      await ended;
    },
  };
}

async function portIn(log: Readable): Promise<number> {
  const lines: string[] = [];
  for await (const line of createInterface(log)) {
    const port = /Now listening on: .*:(\d+)/.exec(line)?.[1];
    if (port) {
      setImmediate(() => log.resume());
      return Number(port);
    }
    lines.push(line);
  }
  throw new Error(`the bank did not start:\n${lines.join("\n")}`);
}
