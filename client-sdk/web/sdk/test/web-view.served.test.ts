// Stage: web-browsers
/** An app that shows its own files in WebKit under a scheme of its own, against real servers. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { build } from "vite";
import { expect, onTestFinished, test } from "vitest";
import { ROOT } from "./harness/repository.js";
import { run, startNode, startVault } from "./harness/servers.js";
import { CHEAP, PATIENT, realm, User } from "./harness/user.js";
import { makeProject } from "./harness/web-project.js";

const NODES = ["web-view-1", "web-view-2"];

const PAGE = `
import { CustodianAccount } from "@custodian/client/account";
import { files, tokens, options } from "./given.json";

async function visit() {
  const account = await CustodianAccount.fromFiles(files, (server) => tokens[server], options);
  const { status } = await account.look();
  if (status === "unknown") return { status };
  const unlocked = await account[status === "new" ? "create" : "unlock"]("four words make sense");
  if (status === "new") await unlocked.vault.put("1990-04-17", { name: "Date of birth" });
  await unlocked.idle();
  return { status, key: unlocked.key.join(), items: unlocked.vault.list().map(({ card }) => card.name) };
}
visit().catch((error) => ({ error: String(error) })).then((result) => alert(JSON.stringify(result)));
`;

async function startServers(origins: string[]) {
  const limits = { call_wait_s: 120, handshake_s: 120, headers_s: 120 };
  const settings = { issuers: [{ issuer: realm.issuer, jwks_file: "../jwks.json" }], web: { origins }, limits };
  const vault = await startVault(realm.folder, "web-view-vault", { ...settings, vault_id: "vault" });
  onTestFinished(() => vault.stop());
  const nodes = [];
  for (const name of NODES) {
    const node = await startNode(realm.folder, name, { ...settings, sets: ["web-view"] });
    onTestFinished(() => node.stop());
    nodes.push({ node_id: name, region: name, operator: name, address: node.address });
  }
  return { custodians: { set_id: "web-view", threshold: 2, nodes }, vault: { vault_id: "vault", address: vault.address } };
}

async function visitOnNewDevice(project: string, origin: string) {
  const view = [join(ROOT, "tests/python/web_view.py"), join(project, "dist"), `${origin}/index.html`, join(realm.folder, "tls.pem")];
  const env = { ...process.env, HOME: project, WEBKIT_DISABLE_COMPOSITING_MODE: "1" };
  // A page that hangs must leave no screen behind. xvfb-run mixes GTK's warnings into the output.
  const { stdout } = await run("xvfb-run", ["--auto-servernum", "timeout", "240", "/usr/bin/python3", ...view], { env });
  return JSON.parse(/^\{.*/m.exec(stdout)?.[0] ?? expect.fail(stdout));
}

test("WebView_UnderAnAppsScheme_GetsKeyAndItemBackOnlyIfTheOriginIsListed", async () => {
  const files = await startServers(["capacitor://localhost", "tauri://localhost"]);
  const user = new User();
  const tokens = Object.fromEntries(await Promise.all([...NODES, "vault"].map(async (name) => [name, await user.token(name)])));
  const given = JSON.stringify({ files, tokens, options: { ...PATIENT, stretching: CHEAP } });
  const root = await makeProject({ "src/main.ts": PAGE, "src/given.json": given });
  await build({ root, logLevel: "error" });

  const created = await visitOnNewDevice(root, "capacitor://localhost");
  expect(created).toEqual({ status: "new", key: expect.stringMatching(/^(\d+,){31}/), items: ["Date of birth"] });
  expect(await visitOnNewDevice(root, "tauri://localhost")).toEqual({ ...created, status: "locked" });

  expect(await visitOnNewDevice(root, "other://localhost")).toEqual({ status: "unknown" });
  await expect
    .poll(() => readFile(join(realm.folder, "web-view-1/serve.log"), "utf8"), { timeout: 200_000 })
    .toContain("other://localhost");
});
