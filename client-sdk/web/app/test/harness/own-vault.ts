import { rm } from "node:fs/promises";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import type { Person } from "../../../sdk/test/harness/person.js";
import { startVault } from "../../../sdk/test/harness/servers.js";
import { realm } from "../../../sdk/test/harness/user.js";

/** Starts a vault for one test, and gives it to the app. */
export async function ownVault(app: { settings: Record<string, unknown> }, name: string, origins: string[]) {
  const issuers = [{ issuer: realm.provider, client_ids: ["web"] }];
  const server = await startVault(realm.folder, name, { issuers, ...(origins.length > 0 && { web: { origins } }) });
  onTestFinished(() => server.stop());
  const place = (app.settings.vault = { vault_id: name, address: server.address });
  return {
    place,
    account: (person: Person, ...words: string[]) =>
      server.command("account", ...words, "--issuer", realm.provider, "--subject", person.name),
    backUp: () => server.command("backup", "--to", "backup"),
    restore: () =>
      server.restart(async () => {
        await rm(join(realm.folder, name, "data"), { recursive: true });
        await server.command("restore", "--from", "backup");
      }),
  };
}
