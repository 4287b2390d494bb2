/** The servers, and their operators, who act as docs/operators/custodians-leave.md says. */
import { randomInt } from "node:crypto";
import { cp, mkdir, readFile, realpath, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { PROGRAMS } from "../../../sdk/test/harness/repository.js";
import { run } from "../../../sdk/test/harness/servers.js";
import { realm } from "../../../sdk/test/harness/user.js";
import { Inbox, type Mail } from "../../src/mail/inbox.js";
import type { Clock } from "./clock.js";
import { type Day, type Event, FIRST_NODES, without } from "./plan.js";
import { Server } from "./server.js";

export const VAULT = "vault";

const SET = "years";
/** Each server has a loopback address of its own. No other program draws this port while the server is stopped. */
const PORT = 18443;
const LONG_LIFE = "req -x509 -days 10000".split(" ");

/** The counts of `custodian status` for one retired or gone node. */
export interface Departure {
  readonly node: string;
  readonly state: "retired" | "gone";
  readonly records: Counts;
  readonly sheets: Counts;
}

export type Counts = Record<"naming" | "at_threshold" | "below_threshold", number>;

export class Deployment {
  /** The folder of the files that the apps have now. */
  published = "";
  /** The key and certificate of 127.0.0.1. */
  tls!: { key: string; cert: string };
  readonly #network = `127.${randomInt(1, 255)}.${randomInt(1, 255)}`;
  readonly #servers = new Map<string, Server>();
  /** The addresses of nodes that have lost their HSM. */
  readonly #reusable = new Map<string, string>();
  #running: Server[] = [];
  #machines = 0;
  #inbox: Inbox | undefined;
  #mailServer = {};

  constructor(
    readonly folder: string,
    private readonly clock: Clock,
  ) {}

  async install(): Promise<void> {
    // This process trusts the realm's authority. The servers need a certificate of that authority that lasts for decades.
    await cp(join(realm.folder, "ca.key"), join(this.folder, "ca.key"));
    await run("openssl", [...LONG_LIFE, ..."-subj /CN=authority -key ca.key -out ca.pem".split(" ")], { cwd: this.folder });
    await this.#certify(this.folder, "127.0.0.1");
    this.tls = { key: await this.#read("tls.key"), cert: await this.#read("tls.pem") };
    this.#inbox = new Inbox(this.tls);
    this.#mailServer = { ...(await this.#inbox.open()), ca_file: "../ca.pem" };

    await Promise.all([this.#addVault(), ...FIRST_NODES.map((node) => this.#addNode(node))]);
    await this.#publish({ present: FIRST_NODES, retired: [], gone: [] });
  }

  /** Moves the clocks, makes the day's changes, and starts the servers. Returns when their reminders have arrived. */
  async begin(day: Day): Promise<void> {
    this.clock.daysAhead = day.date;
    await Promise.all(day.events.map((event) => this.#whileStopped(event)));
    if (day.events.some(({ kind }) => kind === "retire" || kind === "callGone" || kind === "handOver")) {
      await this.#publish(day);
    }
    this.#running = without([...this.#servers.keys()], day.down).map((name) => this.#server(name));
    await Promise.all(this.#running.map((server) => server.start()));
    if (day.retired.length + day.gone.length > 0) {
      await Promise.all(this.#running.filter(({ name }) => name !== VAULT).map((node) => node.untilReminded()));
    }
    for (const event of day.events) {
      await this.#whileServing(event);
    }
  }

  async end(day: Day): Promise<void> {
    await Promise.all(this.#running.map((server) => server.stop()));
    day.events.filter(({ kind }) => kind === "loseHsm").forEach(({ node }) => this.#servers.delete(node));
  }

  /** What today's servers have logged, except plain information. */
  get complaints(): string[] {
    const lines = this.#running.flatMap(({ name, log }) => log.split("\n").flatMap((line) => (line ? `${name}: ${line}` : [])));
    return lines.filter((line) => !line.includes('"LogLevel":"Information"'));
  }

  isRunning(name: string): boolean {
    return this.#running.some((server) => server.name === name);
  }

  mailsTo(address: string): Mail[] {
    return this.#inbox!.threads()
      .flat()
      .filter(({ to }) => to === address);
  }

  async departuresAt(node: string): Promise<Departure[]> {
    return JSON.parse(await this.#server(node).command("status", "--json")).departures ?? [];
  }

  /** Throws if a database or an audit log has a fault. */
  async verify(): Promise<void> {
    await Promise.all([...this.#servers.values()].map((server) => server.command("verify", ...(server.name === VAULT ? [] : ["--hsm"]))));
  }

  async dispose(): Promise<void> {
    await Promise.all(this.#running.map((server) => server.stop("SIGKILL")));
    await this.#inbox?.close();
  }

  async #whileStopped(event: Event): Promise<void> {
    if (event.kind === "close") {
      await rm(this.#server(event.node).folder, { recursive: true });
      this.#servers.delete(event.node);
    } else if (event.kind === "handOver") {
      await this.#handOver(this.#server(event.node));
    } else if (event.kind === "restore") {
      await this.#server(event.node).restore();
    } else if ("next" in event && event.next) {
      await this.#addNode(event.next, this.#reusable.get(event.node));
    }
  }

  async #whileServing({ kind, node }: Event): Promise<void> {
    if (kind === "rotate") {
      await this.#server(node).command("keys", "rotate", "--purpose", "wrap");
    } else if (kind === "loseHsm") {
      const server = this.#server(node);
      await rm(join(server.folder, "tokens"), { recursive: true });
      await server.untilNotReady();
      this.#reusable.set(node, server.address);
    }
  }

  async #publish({ present, retired, gone }: Pick<Day, "present" | "retired" | "gone">): Promise<void> {
    const description = {
      login: { issuer: realm.issuer, client_id: "custody" },
      set: { retired, gone },
      nodes: [...present, ...retired].map((node) => `${node}.json`),
      vault: `${VAULT}.json`,
    };
    await this.#write("deployment.json", description);
    await run(PROGRAMS.custody, "deployment make deployment.json --out out".split(" "), { cwd: this.folder, env: this.clock.environment });
    this.published = await realpath(join(this.folder, "out/current/published"));
  }

  async #addVault(): Promise<void> {
    const vault = await this.#newMachine(VAULT, PROGRAMS.vault);
    await this.#write(`${VAULT}.json`, await vault.command("init", "--vault-id", VAULT, "--address", vault.address, "--ca", "../ca.pem"));
  }

  async #addNode(name: string, address?: string): Promise<void> {
    const node = await this.#newMachine(name, PROGRAMS.node, address);
    await mkdir(join(node.folder, "tokens"));
    await writeFile(join(node.folder, "pin"), crypto.randomUUID(), { mode: 0o600 });
    await this.#write(
      `${name}.json`,
      await node.command("init", "--make-token", "--set", SET, ...flagsOfCard(node, `operator of ${name}`)),
    );
  }

  async #handOver(leaver: Server): Promise<void> {
    await leaver.command("doctor", "--make-proof", "proof.json");
    const successor = await this.#newMachine(leaver.name, PROGRAMS.node);
    await run("cp", ["--archive", "tokens", "pin", "proof.json", "data", successor.folder], { cwd: leaver.folder });
    await rm(leaver.folder, { recursive: true });

    await successor.command("doctor", "--check-proof", "proof.json");
    for (const purpose of ["wrap", "seal", "audit"]) {
      await successor.command("keys", "rotate", "--purpose", purpose);
    }
    await successor.command("keys", "reseal");
    await this.#write(`${leaver.name}.json`, await successor.command("card", "--deployment", ...flagsOfCard(successor, "successor")));
  }

  /** Makes a folder with settings and a new TLS key. */
  async #newMachine(name: string, program: string, reused?: string): Promise<Server> {
    const machine = ++this.#machines;
    const address = new URL(reused ?? `https://${this.#network}.${machine}:${PORT}`);
    const folder = join(this.folder, `machine-${machine}`);
    const hsm = { module: "/usr/lib/softhsm/libsofthsm2.so", token: "custodian", pin_file: "pin", deadline_ms: 120_000, wait_ms: 60_000 };
    await mkdir(folder);
    await this.#certify(folder, address.hostname);
    await writeFile(join(folder, "softhsm2.conf"), `directories.tokendir = ${folder}/tokens\nlog.level = ERROR\n`);
    await this.#write(`machine-${machine}/server.json`, {
      ...(name === VAULT ? { vault_id: name } : { node_id: name, sets: [SET], hsm }),
      listen: address.host,
      data: "data",
      tls: { certificate: "tls.pem", key: "tls.key" },
      deployment: "../out/current/servers.json",
      issuers: [{ issuer: realm.issuer, jwks_file: join(realm.folder, "jwks.json"), access_tokens: true }],
      notices: { mail: { ...this.#mailServer, from: `notices@${name}.example`, wait_s: 120 } },
      limits: { call_wait_s: 120, handshake_s: 120, headers_s: 120 },
    });
    const server = new Server(name, program, folder, address.origin, this.clock);
    this.#servers.set(name, server);
    return server;
  }

  async #certify(folder: string, host: string): Promise<void> {
    const key = "-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=server -keyout tls.key -out tls.pem".split(" ");
    const authority = ["-CA", join(this.folder, "ca.pem"), "-CAkey", join(this.folder, "ca.key")];
    const extensions = ["-addext", `subjectAltName=IP:${host}`, "-addext", "basicConstraints=CA:false"];
    await run("openssl", [...LONG_LIFE, ...key, ...authority, ...extensions], { cwd: folder });
  }

  #server(name: string): Server {
    return this.#servers.get(name)!;
  }

  async #read(name: string): Promise<string> {
    return readFile(join(this.folder, name), "utf8");
  }

  async #write(name: string, content: string | object): Promise<void> {
    await writeFile(join(this.folder, name), typeof content === "string" ? content : JSON.stringify(content));
  }
}

function flagsOfCard({ name, address }: Server, operator: string): string[] {
  return ["--region", `region of ${name}`, "--operator", operator, "--address", address, "--ca", "../ca.pem"];
}
