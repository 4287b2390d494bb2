/** The service closes, and its custodians act as docs/operators/close-a-service.md says. */
import { once } from "node:events";
import { cp, mkdir, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { basename, join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { PROGRAMS } from "../../../sdk/test/harness/repository.js";
import { run } from "../../../sdk/test/harness/servers.js";
import { User } from "../../../sdk/test/harness/user.js";
import { VAULT } from "./deployment.js";
import { Browser, SECRET, setIn, type World } from "./devices.js";
import { digestOf, during } from "./person.js";
import type { Day } from "./plan.js";

const ONE_DAY_MS = 24 * 3600 * 1000;

/** The published files of the custodian that takes over. */
const PUBLISHED = "taken-over/current/published";

/**
 * First the vault and the service's files go, and then its identity provider. A login gives the key in between, and a sheet afterwards.
 * @param last The plan's last day, after which the servers have stopped.
 * @param subject Somebody who has a key under the usual secret.
 */
export async function closeTheService(world: World, last: Day, subject: string): Promise<void> {
  const { deployment } = world;
  async function onDay<T>(later: number, down: string[], act: () => Promise<T>): Promise<T> {
    const day = { ...last, date: last.date + later, events: [], down };
    await deployment.begin(day);
    const result = await act();
    await deployment.end(day);
    expect(deployment.complaints.filter((line) => !line.includes('"LogLevel":"Warning"'))).toEqual([]);
    return result;
  }
  const { key, code } = await onDay(1, [], () => printSheet(world, subject));

  await takeOver(world);
  const address = await servePublished(world);
  const claim = () => custody(world, `sheet claim by-sheet --from ${address} --code-file -`, code);
  await onDay(2, [VAULT], async () => {
    expect(digestOf(await recoverWithLogin(world, subject))).toBe(key);
    await expect(claim()).rejects.toThrow("the wait has begun");
  });

  await withdrawIssuer(world);
  await onDay(4, [VAULT], async () => {
    await expect(recoverWithLogin(world, subject)).rejects.toMatchObject({ code: 6 });
    await claim();
    expect(digestOf(await readFile(join(deployment.folder, "by-sheet/private.pem")))).toBe(key);
  });
}

async function printSheet({ deployment }: World, subject: string): Promise<{ key: string; code: string }> {
  return during(new Browser(subject).open(deployment.published).unlock(SECRET), async (unlocked) => {
    const draft = await unlocked.sheets.begin({ kind: "trusted", waitMs: ONE_DAY_MS });
    const code = draft.code.format();
    await draft.finish(code.slice(-4)).finally(() => draft.dispose());
    return { key: digestOf(unlocked.key), code };
  });
}

/** One custodian makes the files without the vault, and all nodes install its servers.json. */
async function takeOver(world: World): Promise<void> {
  const { folder, published } = world.deployment;
  await cp(published, join(folder, "former"), { recursive: true });
  await rm(published, { recursive: true });
  await rm(join(folder, "former/vault.json"));
  await editJson(join(folder, "deployment.json"), (description) => {
    delete description.vault;
    description.set.from = "former/custodians.json";
  });
  await custody(world, "deployment make deployment.json --out taken-over");
  await cp(join(folder, "taken-over/current/servers.json"), join(folder, "out/current/servers.json"));
}

/** That custodian's own web site. Gives the address of the set file. */
async function servePublished({ deployment }: World): Promise<string> {
  const site = createServer(deployment.tls, (request, response) => {
    readFile(join(deployment.folder, PUBLISHED, basename(request.url!))).then(
      (content) => response.end(content),
      () => response.writeHead(404).end(),
    );
  });
  onTestFinished(() => void site.close());
  await once(site.listen(0, "127.0.0.1"), "listening");
  return `https://127.0.0.1:${(site.address() as AddressInfo).port}/acme/custodians.json`;
}

async function withdrawIssuer({ deployment: { folder } }: World): Promise<void> {
  for (const machine of (await readdir(folder)).filter((name) => name.startsWith("machine-"))) {
    await writeFile(join(folder, machine, "no-keys.json"), '{"keys":[]}');
    await editJson(join(folder, machine, "server.json"), (settings) => (settings.issuers[0].jwks_file = "no-keys.json"));
  }
}

async function recoverWithLogin(world: World, subject: string): Promise<Uint8Array> {
  const [{ folder }, user] = [world.deployment, new User(subject)];
  await mkdir(join(folder, "last-tokens"), { recursive: true });
  for (const { id } of setIn(join(folder, PUBLISHED)).nodes) {
    await writeFile(join(folder, "last-tokens", `${id}.jwt`), await user.token(id));
  }
  return custody(world, `recover --out - --set ${PUBLISHED}/custodians.json --tokens last-tokens --secret-stdin`, SECRET);
}

/** Runs the command on a computer that has never been set up, and gives its output. */
async function custody({ clock, deployment: { folder } }: World, words: string, typed?: string): Promise<Uint8Array> {
  const home = { HOME: folder, XDG_STATE_HOME: folder, XDG_CONFIG_HOME: folder };
  const env = { ...clock.environment, ...home, SSL_CERT_FILE: join(folder, "ca.pem"), CUSTODY_TIMEOUT: "120" };
  const command = run(PROGRAMS.custody, words.split(" "), { cwd: folder, env, encoding: "buffer" });
  command.child.stdin!.end(typed && `${typed}\n`);
  return (await command).stdout;
}

async function editJson(file: string, change: (content: any) => unknown): Promise<void> {
  const content = JSON.parse(await readFile(file, "utf8"));
  change(content);
  await writeFile(file, JSON.stringify(content));
}
