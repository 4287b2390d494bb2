// Stage: web-release
/** The app and the servers of a release fill a browser's profile, PostgreSQL and S3. This version must go on with all of it. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { Person, SECRET } from "../../sdk/test/harness/person.js";
import { PROGRAMS, ROOT } from "../../sdk/test/harness/repository.js";
import { APP, type RunningServer, startNode, startVault } from "../../sdk/test/harness/servers.js";
import { realm } from "../../sdk/test/harness/user.js";
import { keepClicksOnTarget } from "../src/page/clicks.js";
import { useApp } from "./harness/app.js";
import { Authenticator, unlockWithPasskey } from "./harness/authenticator.js";
import { ownVault } from "./harness/own-vault.js";
import { BUILT } from "./harness/site.js";
import type { Tab } from "./harness/tab.js";
import { choose, downloaded, file, open, PASSPORT } from "./harness/items.js";

const RELEASE = join(ROOT, "artifacts/releases/469ac0ce");
const RELEASED = { node: join(RELEASE, "node/custodian"), vault: join(RELEASE, "vault/custodian-vault") };
const NODES = ["kept-1", "kept-2", "kept-3"];

const app = useApp();

test("Release_FilledABrowserAndPostgres_ThisVersionGoesOnWithBoth", async () => {
  expect(existsSync(RELEASE), "tests/release.sh 469ac0ce builds the release").toBe(true);
  const nodes = await Promise.all(NODES.map(startReleasedNode));
  const vault = await startReleasedVault("kept-vault");
  const hiding = await startReleasedVault("kept-vault-again", "kept-vault");
  const place = { vault_id: "kept-vault", address: vault.address };
  const members = nodes.map(({ address }, at) => ({ node_id: NODES[at], region: `Land ${at}`, operator: `Trust ${at}`, address }));
  Object.assign(app.settings, {
    custodians: { set_id: "kept", threshold: 2, nodes: members },
    vault: place,
    log_keys: Object.assign({}, ...[vault, ...nodes].map(({ logKeys }) => JSON.parse(logKeys))),
  });
  const [person, tab] = [new Person(), await app.newDeviceOnDisk()];
  await Authenticator.of(tab);
  app.built = join(RELEASE, "app");
  // The released app loses a click if a banner comes meanwhile.
  await tab.page.addInitScript(keepClicksOnTarget);
  await useReleasedApp(tab, person);

  await Promise.all([vault.replace(PROGRAMS.vault), ...nodes.map((node) => node.replace(PROGRAMS.node))]);
  app.built = BUILT;

  // Only the stored state tells that this vault hides an account. Only the stored login spares the sign-in.
  app.settings.vault = { ...place, address: hiding.address };
  await tab.page.reload();
  await tab.trySecret(SECRET);
  await tab.sees("Your vault was deleted");

  app.settings.vault = place;
  await tab.page.reload();
  await unlockWithPasskey(tab);
  await tab.press("My items");
  await choose(tab, "Add files", file("later.txt", "stored by this version"));
  await tab.sees("The file is stored");
  await tab.press("Activity");
  await tab.sees("All your custodians confirm this list");
  // Only the stored notes tell that the release's recoveries were this browser's own.
  await tab.sees("this browser");
  expect(await tab.page.getByText("another device").count()).toBe(0);

  const fresh = await app.newDevice();
  await fresh.visit();
  await fresh.signIn(person);
  await fresh.press("Use my secret instead");
  await fresh.unlock();
  await fresh.sees("later.txt");
  await open(fresh, "passport.png");
  expect((await downloaded(fresh, "Download")).content).toEqual(PASSPORT);
});

test("Release_AppAtTodaysVault_BearsASuspension_AndReadsItsHistory", async () => {
  const { account } = await ownVault(app, "suspending", [APP]);
  delete app.settings.log_keys;
  const [person, tab] = [new Person(), await app.newDevice()];
  app.built = join(RELEASE, "app");
  await tab.visit();
  await tab.signIn(person);
  await tab.fill("New secret", SECRET);
  await tab.press("Continue");
  await tab.fill("Type the secret once more", SECRET);
  await tab.press("Create my vault");
  await tab.sees("Your vault is ready");

  await account(person, "suspend");
  await tab.page.reload();
  await tab.fill("Your secret", SECRET);
  await tab.press("Unlock");
  await tab.sees("The vault refused this");
  await account(person, "resume");
  await tab.press("Try again");
  await tab.press("Activity");
  await tab.sees("It could not check the vault's word");
});

/** These are the release's words, so this must not use steps of the harness that follow today's screens. */
async function useReleasedApp(tab: Tab, person: Person): Promise<void> {
  await tab.visit();
  await tab.signIn(person);
  await tab.fill("New secret", SECRET);
  await tab.press("Continue");
  await tab.fill("Type the secret once more", SECRET);
  await tab.press("Create my vault");
  await tab.sees("Your vault is ready");
  await choose(tab, "Add files", file("passport.png", PASSPORT, "image/png"), { isInMenu: false });
  await tab.sees("The file is stored");
  await tab.press("Protection");
  await tab.press(/^Add a passkey/);
  await tab.fill("Your secret", SECRET);
  await tab.press("Continue");
  await tab.fill("Name of the passkey", "My phone");
  await tab.press("Create the passkey");
  await tab.control("Remove My phone").waitFor();
}

function startReleasedNode(name: string): Promise<RunningServer> {
  const settings = { ...settingsOf(name, { accept_unnoticed_rollback: true }), sets: ["kept"] };
  return untilTheEnd(startNode(realm.folder, name, settings, RELEASED.node));
}

function startReleasedVault(name: string, id = name): Promise<RunningServer> {
  const folder = process.env.TESTS_S3!;
  const [endpoint, access_key_id] = ["endpoint", "access-key-id"].map((part) => readFileSync(join(folder, part), "utf8"));
  const s3 = { endpoint, access_key_id, bucket: "custodian", prefix: name, secret_key_file: join(folder, "secret-key"), silence_s: 120 };
  const settings = { ...settingsOf(name), vault_id: id, contents: { s3 }, log: { key_file: "../tls.key" } };
  return untilTheEnd(startVault(realm.folder, name, settings, RELEASED.vault));
}

function settingsOf(name: string, more = {}): object {
  const folder = process.env.TESTS_POSTGRES!;
  const patient = { idle_write_ms: 120_000, commit_wait_ms: 120_000, lease_ms: 120_000 };
  const hosts = `${folder}:${readFileSync(join(folder, "port"), "utf8")}`;
  return {
    database: { postgres: { hosts, database: "custodian", user: "custodian", schema: name.replaceAll("-", "_"), ...patient, ...more } },
    issuers: [{ issuer: realm.provider, client_ids: ["web"] }],
    web: { origins: [APP] },
  };
}

async function untilTheEnd(starting: Promise<RunningServer>): Promise<RunningServer> {
  const server = await starting;
  onTestFinished(() => server.stop());
  return server;
}
