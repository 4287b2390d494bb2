// Stage: web-entrance
/** The identity provider moves to another address, and gives all users new subjects. */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { CustodianLogin, OpenIdTokens } from "../../sdk/src/entries/login.js";
import { makeRoot } from "../../sdk/src/entries/new-key.js";
import { VaultClient, VaultPlace } from "../../sdk/src/entries/vault.js";
import { logInAt } from "../../sdk/test/harness/person-at-provider.js";
import { Person, SECRET } from "../../sdk/test/harness/person.js";
import { APP, startNode, startProvider, startVault } from "../../sdk/test/harness/servers.js";
import { PATIENT, realm } from "../../sdk/test/harness/user.js";
import { sharedText } from "../../sdk/test/vault/people.js";
import { useApp } from "./harness/app.js";
import { addPasskey, Authenticator, unlockWithPasskey } from "./harness/authenticator.js";
import { downloaded, open } from "./harness/items.js";

const NODES = ["moving-1", "moving-2", "moving-3"];
const VAULT = "moving-vault";

const app = useApp();

test("Login_MovesToAnotherProvider_ThePersonUnlocksReadsAndSharesAsBefore", async () => {
  const { set, place, move } = await startServers();
  const [anna, ben] = [new Person("anna"), new Person("ben")];
  const [annasRoot, bensRoot] = [makeRoot("custodians"), makeRoot("custodians")];
  const vaultOf = (root: Uint8Array, tokens: OpenIdTokens) =>
    VaultClient.open(root, { ...tokens.forVault(VaultPlace.parse(place, { trust: "browser" })), ...PATIENT });
  await (await anna.custody({}, set)).enroll(annasRoot, SECRET);
  const [hers, his] = await Promise.all([vaultOf(annasRoot, await anna.tokens()), vaultOf(bensRoot, await ben.tokens())]);
  await hers.put("1 Mill Lane", { name: "Address" });
  await hers.contacts.add("Ben", await his.contacts.invitation());
  await his.contacts.add("Anna", await hers.contacts.invitation());
  const tab = await app.newDevice();
  await Authenticator.of(tab);
  await addPasskey(await tab.enter(anna));

  const continues = { issuer: realm.provider, subject_claim: "former_sub" };
  const login = { bound: true, issuer: await move(continues), client_id: "web" };
  const newAnna = new Person("", `new-${anna.name}`);

  // Only the servers know of the move.
  app.settings.login = login;
  const early = await app.newDevice();
  await early.visit();
  await early.signIn(newAnna);
  await early.sees("Your sign-in is not accepted");
  expect(await early.page.locator("body").textContent()).toContain("this server has 'continues' for the issuer");

  app.settings.login = { ...login, continues };
  await tab.page.reload();
  await tab.signIn(newAnna);
  await unlockWithPasskey(tab);
  await tab.press("My items");
  await open(tab, "Address");
  expect((await downloaded(tab, "Download")).content.toString()).toBe("1 Mill Lane");
  await tab.press("Share");
  await tab.page.getByLabel("With whom", { exact: true }).selectOption({ label: "Ben" });
  await tab.fill("What for", "to send a parcel");
  await tab.press("Share");
  await tab.sees("You can stop it under Shared");

  const bens = new OpenIdTokens(CustodianLogin.parse(app.settings.login, { allowPlainLoopback: true }), { redirectUri: `${APP}/` });
  await bens.finishLogIn(await logInAt(await bens.beginLogIn(), `new-${ben.name}`));
  expect(await sharedText(await vaultOf(bensRoot, bens))).toBe("1 Mill Lane");

  await tab.page.reload();
  await tab.press("Use my secret instead");
  await tab.unlock();
});

/** Starts nodes and a vault that the test may change, and gives them to the app. */
async function startServers() {
  const settings = { issuers: [{ issuer: realm.provider, client_ids: ["web"] }], web: { origins: [APP] } };
  const [vault, ...nodes] = await Promise.all([
    untilTheEnd(startVault(realm.folder, VAULT, settings)),
    ...NODES.map((name) => untilTheEnd(startNode(realm.folder, name, { ...settings, sets: ["moving"] }))),
  ]);
  const members = nodes.map(({ address }, at) => ({ node_id: NODES[at], region: `Land ${at}`, operator: `Trust ${at}`, address }));
  const set = { set_id: "moving", threshold: 2, nodes: members };
  const place = { vault_id: VAULT, address: vault.address };
  const logKeys = Object.assign({}, ...[vault, ...nodes].map((server) => JSON.parse(server.logKeys)));
  Object.assign(app.settings, { custodians: set, vault: place, log_keys: logKeys });

  /** Starts the new provider, and makes it the only issuer of all servers. Returns its address. */
  async function move(continues: object): Promise<string> {
    const provider = await untilTheEnd(startProvider({ ...realm.issuerKey, kid: "new", alg: "ES256", use: "sig" }));
    const issuers = [{ issuer: provider.address, client_ids: ["web"], continues }];
    const change = (name: string) => async () => {
      const file = join(realm.folder, name, "server.json");
      await writeFile(file, JSON.stringify({ ...JSON.parse(await readFile(file, "utf8")), issuers }));
    };
    await Promise.all([vault.restart(change(VAULT)), ...nodes.map((node, at) => node.restart(change(NODES[at]!)))]);
    return provider.address;
  }
  return { set, place, move };
}

async function untilTheEnd<Server extends { stop(): Promise<void> }>(starting: Promise<Server>): Promise<Server> {
  const server = await starting;
  onTestFinished(() => server.stop());
  return server;
}
