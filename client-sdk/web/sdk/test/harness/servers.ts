/** Makes and starts real nodes and vaults on loopback. */
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, open, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout } from "node:timers/promises";
import { promisify } from "node:util";
import { PROGRAMS, ROOT } from "./repository.js";

export const run = promisify(execFile);

/** The one origin that the servers and the provider allow. Nothing listens there: the browser maps it to a test's own web server. */
export const APP = "http://localhost:5173";

const CONFIG = ["--config", "server.json"];

export interface RunningServer {
  readonly address: string;
  /** What `log keys --json` prints. */
  readonly logKeys: string;
  stop(): Promise<void>;
  /** Runs a command of the program with the server's settings, in its folder. */
  command(...words: string[]): Promise<unknown>;
  /** Stops it, and then starts it again at the same address. */
  restart(meanwhile: () => Promise<unknown>): Promise<void>;
}

/** Writes ca.pem, and one certificate for all servers on loopback: tls.pem and tls.key. */
export async function makeCertificates(folder: string): Promise<void> {
  const request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2".split(" ");
  await run("openssl", [...request, ..."-subj /CN=authority -keyout ca.key -out ca.pem".split(" ")], { cwd: folder });
  const extensions = ["subjectAltName=IP:127.0.0.1,DNS:localhost", "basicConstraints=CA:false"].flatMap((text) => ["-addext", text]);
  await run(
    "openssl",
    [...request, ...extensions, ..."-subj /CN=server -CA ca.pem -CAkey ca.key -keyout tls.key -out tls.pem".split(" ")],
    { cwd: folder },
  );
}

/** @param settings They are added to the usual ones. Paths in them start at a folder inside `parent`. */
export async function startNode(parent: string, name: string, settings: object): Promise<RunningServer> {
  const folder = join(parent, name);
  await mkdir(join(folder, "tokens"), { recursive: true });
  await writeFile(
    join(folder, "softhsm2.conf"),
    `directories.tokendir = ${folder}/tokens\nobjectstore.backend = file\nlog.level = ERROR\n`,
  );
  await writeFile(join(folder, "pin"), crypto.randomUUID(), { mode: 0o600 });
  const hsm = { module: "/usr/lib/softhsm/libsofthsm2.so", token: "custodian", pin_file: "pin" };
  return start(PROGRAMS.node, folder, { node_id: name, hsm, ...settings }, ["--make-token"]);
}

export async function startVault(parent: string, name: string, settings: object): Promise<RunningServer> {
  await mkdir(join(parent, name));
  return start(PROGRAMS.vault, join(parent, name), { vault_id: name, ...settings }, []);
}

/**
 * The certified provider of the C# tests. It knows nothing of nodes, and takes any name and password. Its address is its issuer.
 * @param more Further variables, such as `ISSUER` for another issuer.
 */
export async function startProvider(key: object, more: object = {}): Promise<Pick<RunningServer, "address" | "stop">> {
  const env = { ...process.env, CLIENTS: "{}", RESOURCE_INDICATORS: "off", SIGNING_KEY: JSON.stringify(key), ...more };
  const provider = spawn(process.execPath, [join(ROOT, "tests/providers/oidc-provider/provider.mjs")], {
    env,
    stdio: ["ignore", "pipe", "ignore"],
  });
  const ended = once(provider, "exit");
  for await (const address of createInterface(provider.stdout)) {
    provider.stdout.resume();
    return { address, stop: () => stop(provider, ended) };
  }
  throw new Error("the provider ended; tests/run.sh installs its packages");
}

async function stop(server: ChildProcess, ended: Promise<unknown>): Promise<void> {
  server.kill();
  await ended;
}

async function start(program: string, folder: string, settings: object, init: string[]): Promise<RunningServer> {
  const usual = { listen: "127.0.0.1:0", data: "data", tls: { certificate: "../tls.pem", key: "../tls.key" } };
  await writeFile(join(folder, "server.json"), JSON.stringify({ ...usual, ...settings }));
  await runCommand(program, folder, "init", ...init);
  const logKeys = (await runCommand(program, folder, "log", "keys", "--json")).stdout;
  let serving = await serve(program, folder);
  return {
    address: serving.address,
    logKeys,
    stop: () => serving.stop(),
    command: (...words) => runCommand(program, folder, ...words),
    async restart(meanwhile) {
      await serving.stop();
      await meanwhile();
      serving = await serve(program, folder, "--override", `listen=${new URL(serving.address).host}`);
    },
  };
}

/** Starts a server whose folder has its data and `server.json`. */
export async function serve(program: string, folder: string, ...flags: string[]): Promise<Pick<RunningServer, "address" | "stop">> {
  await rm(join(folder, "address"), { force: true });
  const log = await open(join(folder, "serve.log"), "a");
  const server = spawn(program, ["serve", "--ready-file", "address", ...CONFIG, ...flags], {
    ...optionsIn(folder),
    stdio: ["ignore", log.fd, log.fd],
  });
  const ended = once(server, "exit");
  await log.close();
  return { address: await addressOf(server, folder), stop: () => stop(server, ended) };
}

/** Runs a command of a server whose folder has its data and `server.json`. */
export function runCommand(program: string, folder: string, ...words: string[]) {
  return run(program, [...words, ...CONFIG], optionsIn(folder));
}

function optionsIn(folder: string) {
  return { cwd: folder, env: { ...process.env, SOFTHSM2_CONF: join(folder, "softhsm2.conf") } };
}

async function addressOf(server: ChildProcess, folder: string): Promise<string> {
  while (server.exitCode === null && server.signalCode === null) {
    const address = await readFile(join(folder, "address"), "utf8").catch(() => "");
    if (address) {
      return address.trim();
    }
    await setTimeout(50);
  }
  throw new Error(`the server in ${folder} ended:\n${await readFile(join(folder, "serve.log"), "utf8")}`);
}
