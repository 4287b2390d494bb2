import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { type AddressInfo, connect, createServer } from "node:net";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { VaultClient } from "../../sdk/src/vault/index.js";
import { custody, realm } from "../../sdk/test/harness/user.js";
import { type Person, SECRET } from "../../sdk/test/harness/person.js";
import { NEW_SECRET, Victim } from "./harness/theft.js";
import { brokenOff, finish } from "./harness/walker.js";

async function runStolen(person: Person, vault: object = realm.vault): Promise<{ resumed: boolean }> {
  const home = await person.home();
  await writeFile(join(home, "vault.json"), JSON.stringify({ ...vault, ca_file: join(realm.folder, "ca.pem") }));
  const options = ["--set", join(realm.folder, "custodians.json"), "--vault", "vault.json", "--secret-stdin", "--json"];
  return JSON.parse(await custody(home, ["stolen", ...options], `${SECRET}\n${NEW_SECRET}\n`));
}

/** An address of the vault that works until the custodians keep a second key. */
async function untilDeposit(person: Person): Promise<string> {
  const client = await person.custody();
  const { hostname, port } = new URL(realm.vault.address);
  const proxy = createServer(async (near) => {
    const far = connect(Number(port), hostname).on("error", () => near.destroy());
    far.pipe(near).on("error", () => far.destroy());
    try {
      for await (const part of near) {
        if ((await client.describe()).leftovers.length > 0) {
          break;
        }
        far.write(part);
      }
    } catch {
      // The command has hung up.
    }
    far.destroy();
  });
  await once(proxy.listen(0, hostname), "listening");
  onTestFinished(() => void proxy.close());
  return `https://${hostname}:${(proxy.address() as AddressInfo).port}`;
}

test("Walk_ThatTheCommandBegan_IsFinishedByTheApp", async () => {
  const victim = await Owner.at("custodians");
  const address = await untilDeposit(victim.person);
  await expect(runStolen(victim.person, { ...realm.vault, address })).rejects.toThrow("Command failed");
  expect(await VaultClient.describe(await victim.person.vaultOptions())).toMatchObject({ isRootChanging: true });

  await finish(victim, "new");
});

test("Walk_ThatTheAppBegan_IsFinishedByTheCommand", async () => {
  const victim = await brokenOff("Change 3");

  expect(await runStolen(victim.person)).toMatchObject({ resumed: true });
  await victim.expectSafe(NEW_SECRET);
});
