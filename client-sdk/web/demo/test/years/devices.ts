/** The people's devices: the SDK for browsers, the SDK for .NET, and `custody`. */
import { readFileSync } from "node:fs";
import { cp, mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { CustodianAccount } from "../../../sdk/src/entries/account.js";
import { notesInMemory } from "../../../sdk/src/account/notes.js";
import { CustodianClient, CustodianSet, MemoryAttemptStore } from "../../../sdk/src/entries/custody.js";
import { VaultPlace, type VaultStore } from "../../../sdk/src/entries/vault.js";
import { type Proxy, startProxy } from "../../../sdk/test/harness/proxy.js";
import { PROGRAMS } from "../../../sdk/test/harness/repository.js";
import { run } from "../../../sdk/test/harness/servers.js";
import { CHEAP, PATIENT, User } from "../../../sdk/test/harness/user.js";
import type { Clock } from "./clock.js";
import { type Deployment, VAULT } from "./deployment.js";
import type { Break } from "./plan.js";

export const SECRET = "harbour thistle marble fiddle";

const TRUST = { trust: "browser" } as const;

export interface World {
  readonly clock: Clock;
  readonly deployment: Deployment;
}

const readJson = (folder: string, name: string): any => JSON.parse(readFileSync(join(folder, name), "utf8"));

export const setIn = (published: string): CustodianSet => CustodianSet.parse(readJson(published, "custodians.json"), TRUST);

export const vaultIn = (published: string): VaultPlace => VaultPlace.parse(readJson(published, "vault.json"), TRUST);

/** Each visit has a new login, with tokens of its own date. */
function loginOf(subject: string): (server: string) => Promise<string> {
  const user = new User(subject);
  return (server) => user.token(server);
}

/** Closes an app at a call. No later call leaves the device. */
export class Closing {
  isClosed = false;
  #count = 0;

  constructor(private readonly at?: Break) {}

  stops(method: string): boolean {
    this.#count += Number(method === this.at?.method);
    return (this.isClosed ||= this.#count === this.at?.count);
  }

  readonly fetch: typeof fetch = (url, request) =>
    this.stops(String(url).split("/").at(-1)!) ? Promise.reject(new TypeError("the app is closed")) : fetch(url, request);
}

/** It remembers what a browser keeps in IndexedDB. */
export class Browser {
  readonly #notes = notesInMemory();
  readonly #attemptStore = new MemoryAttemptStore();
  readonly #store: VaultStore = { load: () => this.#saved, save: (text) => void (this.#saved = text) };
  #saved: string | undefined;

  constructor(private readonly subject: string) {}

  open(published: string, { fetch } = new Closing()): CustodianAccount {
    const options = { ...PATIENT, token: loginOf(this.subject), fetch };
    const custodians = new CustodianClient(setIn(published), { ...options, stretching: CHEAP, attemptStore: this.#attemptStore });
    return new CustodianAccount(
      { custodians, vault: { ...options, vault: vaultIn(published), store: this.#store } },
      { notes: this.#notes },
    );
  }

  /** An app with keys of its own. */
  openWithoutVault(published: string): CustodianAccount {
    const options = { ...PATIENT, token: loginOf(this.subject), stretching: CHEAP, attemptStore: this.#attemptStore };
    return new CustodianAccount({ custodians: new CustodianClient(setIn(published), options) }, { notes: this.#notes });
  }
}

/** What a visit has shown. */
export interface Seen {
  /** Its SHA-256. */
  readonly key: string;
  readonly passport: string;
  readonly attention: readonly string[];
}

/** Runs `Visit` of tests/tools/Custodian.Device. */
export async function visitInDotnet(world: World, subject: string, words: string[], closing?: Closing): Promise<Seen> {
  const home = await homeOf(world, subject);
  const proxies = closing ? await detour(world, join(home, "published"), closing) : [];
  try {
    return JSON.parse((await run(PROGRAMS.device, words, { cwd: home, env: world.clock.environment })).stdout);
  } finally {
    proxies.forEach((proxy) => proxy.close());
  }
}

export async function recoverByCommand(world: World, subject: string, secret: string): Promise<Uint8Array> {
  const home = await homeOf(world, subject);
  const env = { ...world.clock.environment, HOME: home, XDG_STATE_HOME: home, XDG_CONFIG_HOME: home };
  const words = "recover --out - --set published/custodians.json --tokens tokens --secret-stdin".split(" ");
  const command = run(PROGRAMS.custody, words, { cwd: home, env: { ...env, CUSTODY_TIMEOUT: "120" }, encoding: "buffer" });
  command.child.stdin!.end(`${secret}\n`);
  return Uint8Array.from((await command).stdout);
}

/** A person's folder, with today's files in `published/` and today's tokens in `tokens/`. */
async function homeOf({ deployment }: World, subject: string): Promise<string> {
  const [home, token] = [join(deployment.folder, subject), loginOf(subject)];
  await mkdir(join(home, "tokens"), { recursive: true });
  await cp(deployment.published, join(home, "published"), { recursive: true });
  const { nodes, gone } = setIn(deployment.published);
  for (const { id } of [...nodes, ...gone, { id: VAULT }]) {
    await writeFile(join(home, "tokens", `${id}.jwt`), await token(id));
  }
  return home;
}

/** Changes the files, so that each call to a running server passes a proxy. */
async function detour({ deployment }: World, published: string, closing: Closing): Promise<Proxy[]> {
  const [set, vault] = [readJson(published, "custodians.json"), readJson(published, "vault.json")];
  const proxies: Proxy[] = [];
  for (const entry of [...set.nodes, vault].filter((entry) => deployment.isRunning(entry.node_id ?? VAULT))) {
    const proxy = await startProxy(entry.address, deployment.tls, (method) => closing.stops(method));
    proxies.push(proxy);
    entry.address = proxy.address;
  }
  await writeFile(join(published, "custodians.json"), JSON.stringify(set));
  await writeFile(join(published, "vault.json"), JSON.stringify(vault));
  return proxies;
}
