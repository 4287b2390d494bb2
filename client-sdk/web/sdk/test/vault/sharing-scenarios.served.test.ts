/** Plays `sharing-v1.json` against a real vault. */
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { randomBytes } from "../../src/base/bytes.js";
import { VaultClient, VaultError, VaultPlace } from "../../src/entries/vault.js";
import { readJson } from "../harness/repository.js";
import { startVault } from "../harness/servers.js";
import { realm, User } from "../harness/user.js";
import { memoryStore } from "./opened.js";
import { tomorrow, WORDS } from "./people.js";

const VAULT = "sharing-scenarios";
const { scenarios } = readJson("docs/spec/vectors/sharing-v1.json");
let server: Awaited<ReturnType<typeof startVault>>;

beforeAll(async () => {
  server = await startVault(realm.folder, VAULT, { issuers: [{ issuer: realm.issuer, jwks_file: "../jwks.json" }] });
});
afterAll(() => server.stop());

function person() {
  const [user, root] = [new User(), randomBytes(32)];
  const vault = VaultPlace.parse({ vault_id: VAULT, address: server.address }, { trust: "browser" });
  const options = (more = {}) => user.vaultOptions({ vault, token: () => user.token(VAULT, "vault"), ...more });
  return { root, options, open: (more = {}) => VaultClient.open(root, options(more)) };
}

test.each<{ name: string; steps: any[] }>(scenarios)("Scenario_OfSharing_GivesWhatItExpects: $name", async ({ steps }) => {
  const [anna, ben, store, backup] = [person(), person(), memoryStore(), `backup-${crypto.randomUUID()}`];
  let owner = await anna.open({ store });
  const reader = await ben.open();
  const toBen = await owner.contacts.add("Ben", await reader.contacts.invitation());
  await reader.contacts.add("Anna", await owner.contacts.invitation());
  const itemOf = (name: string) => owner.list().find(({ card }) => card.name === name);
  const running = async () => (await owner.shares.list()).filter(({ withdrawn }) => !withdrawn);
  const grantOf = async (name: string) => (await running()).find(({ attribute }) => attribute === itemOf(name)!.id)!.id;

  async function readable() {
    const { shares } = await ben.open();
    const ended = (thrown: VaultError) => (thrown.failure === "grantEnded" ? [] : Promise.reject(thrown));
    return (await Promise.all((await shares.sharedWithMe()).map((item) => shares.getShared(item).catch(ended)))).flat();
  }

  const actions: Record<string, (step: any) => Promise<unknown>> = {
    put: ({ name, file, text }) =>
      itemOf(name) ? owner.putVersion(itemOf(name)!.id, text, { name, file }) : owner.put(text, { name, file }),
    share: ({ name }) => owner.shares.share(itemOf(name)!, toBen, WORDS, tomorrow()),
    withdraw: async ({ name }) => owner.shares.withdraw(await grantOf(name)),
    withdrawOnly: async ({ name }) => owner.shares.withdrawOnly(await grantOf(name)),
    changeRoot: () => owner.changeRoot(randomBytes(32)),
    confirmShares: () => owner.shares.confirm(),
    renameContact: () => owner.contacts.rename(toBen, "Benjamin"),
    cancelReset: async () => {
      await VaultClient.reset(anna.options());
      owner = await VaultClient.undoReset(anna.root, anna.options());
    },
    newDevice: async () => (owner = await anna.open()),
    believeVault: async () => (owner = await anna.open({ store, discardStore: true })),
    backUp: () => server.command("backup", "--to", backup),
    restore: () =>
      server.restart(async () => {
        await rm(join(realm.folder, VAULT, "data"), { recursive: true });
        await server.command("restore", "--from", backup);
      }),
    removeHybridKey: () => reader.hybridKey.remove(),
    list: async () =>
      (await running()).map(
        ({ attribute, isPaused }) => owner.list().find(({ id }) => id === attribute)!.card.name + (isPaused ? " paused" : ""),
      ),
    isHybrid: async () => (await running()).map(({ isHybrid }) => isHybrid),
    read: async () => Promise.all((await readable()).map(({ data }) => data.text())),
    files: async () => (await readable()).map(({ card }) => card.file),
  };
  for (const [index, step] of steps.entries()) {
    const [result, where] = [actions[step.do]!(step), `step ${index + 1}, ${step.do}`];
    if (step.fails) {
      await expect(result, where).rejects.toMatchObject({ cause: step.fails });
    } else if (step.expect) {
      expect(((await result) as unknown[]).toSorted(), where).toEqual(step.expect);
    } else {
      await result;
    }
  }
});
