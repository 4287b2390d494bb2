import { randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { serveApp } from "./http/app.js";
import { openPorts, type Port } from "./http/ports.js";
import { proxyTo } from "./http/proxy.js";
import { APP_CLIENT, SCOPE, serveLogin } from "./login/provider.js";
import { Inbox } from "./mail/inbox.js";
import { serveGuide } from "./pages/guide.js";
import { INBOX_PATH } from "./pages/inbox.js";
import { makeBank } from "./servers/bank.js";
import type { Program } from "./servers/program.js";
import {
  type Custodian,
  findCustodians,
  findService,
  findVault,
  OPERATORS,
  type Server,
  SERVICE_SET_ID,
  SET_ID,
  THRESHOLD,
} from "./servers/realm.js";
import { checkSettings } from "./site/files.js";

const APP_NAME = "Acme Vault";

/** It runs the app, the vault and the service's node. */
const OPERATOR = "Acme";

export interface TrialPlan {
  /** deploy/demo.sh has set up the servers here. */
  readonly folder: string;
  /** The folder of the built app. */
  readonly app: string;
  /** Unless it is empty, Vite serves the app from the sources in this folder instead. */
  readonly sources: string;
  /** The three programs. */
  readonly node: string;
  readonly vault: string;
  readonly bank: string;
  /** They replace the app's settings of the same name. */
  readonly settings: object;
  /** The shortest wait of a recovery sheet that the custodians take. */
  readonly shortestWaitS: number;
  /** How long a server collects events for one mail. */
  readonly mergeS: number;
  /** The first of the ports. */
  readonly port: number | undefined;
  /** Unless it is empty, the provider and the servers also admit a developer's app at this origin. */
  readonly origin: string;
}

/** The content of the ready file. */
export interface Addresses {
  readonly app: string;
  readonly bank: string;
  readonly guide: string;
  readonly inbox: string;
  readonly login: string;
  readonly staff_password: string;
  readonly custodians: readonly string[];
  readonly folder: string;
  /** The files for the app of a developer, by their names. */
  readonly developer: Readonly<Record<string, unknown>> | undefined;
}

type Ports = [app: Port, bank: Port, guide: Port, login: Port, vault: Port, service: Port, ...custodians: Port[]];

/** All that the demo runs. */
export class Trial {
  #ports: readonly Port[] = [];
  readonly #programs: Program[] = [];
  #inbox: Inbox | undefined;
  #isStopped = false;
  #stopVite: (() => Promise<void>) | undefined;

  constructor(private readonly plan: TrialPlan) {}

  /** Waits until everything answers. */
  async start(): Promise<Addresses> {
    const { folder, mergeS } = this.plan;
    const ports = (this.#ports = (await openPorts(6 + OPERATORS.length, this.plan.port)) as Ports);
    const [app, bank, guide, login, ...serverPorts] = ports;
    const [clientSecret, staffPassword] = [randomBytes(32).toString("hex"), randomBytes(8).toString("hex")];
    const admitted = [...new Set([app.origin, this.plan.origin || app.origin])];
    login.serve(serveLogin({ issuer: login.origin, app: app.origin, admitted, guide: guide.origin, bankSecret: clientSecret }));

    const issuer = { issuer: login.origin, client_ids: [APP_CLIENT] };
    const pem = (name: string): string => readFileSync(join(folder, name), "utf8");
    const inbox = (this.#inbox = new Inbox({ key: pem("inbox/tls.key"), cert: pem("inbox/tls.pem") }));
    // The demo's short waits bring the mails of weeks within minutes.
    const mail = { ...(await inbox.open()), merge_s: mergeS, address_burst: 1000 };
    const common = (operator: string): object => ({
      issuers: [issuer],
      web: { origins: admitted },
      // Eight servers start at once, perhaps on a slow machine.
      limits: { call_wait_s: 120, handshake_s: 120, headers_s: 120 },
      notices: noticesOf(operator, mail, this.plan.settings),
    });
    const sheets = { shortest_wait_s: this.plan.shortestWaitS };
    const custodians = findCustodians(folder, this.plan.node, (operator) => ({ ...common(operator), sheets }));
    const service = findService(folder, this.plan.node, common(OPERATOR));
    // The bank has access tokens. A trial's folder may be on a small disk.
    const vault = findVault(folder, this.plan.vault, {
      ...common(OPERATOR),
      issuers: [{ ...issuer, access_tokens: true }],
      quota: { reserve_mib: 64 },
    });
    const usual = settingsOf(ports, vault, service, custodians);
    const settings = checkSettings({ ...usual, ...this.plan.settings });
    const authority = pem("ca.pem");
    const servers = [vault, service, ...custodians];
    serverPorts.forEach((port, at) => port.serve(proxyTo(() => servers[at]?.program.address, authority)));
    await Promise.all(servers.map(({ program }) => this.#run(program)));

    // The bank listens by itself.
    await bank.close();
    const places = { origin: bank.origin, app: app.origin, issuer: login.origin, vault: vault.program.address ?? "" };
    await this.#run(makeBank(folder, { file: this.plan.bank, ...places, clientSecret, staffPassword }));

    if (this.plan.sources) {
      const { serveSources } = await import("./dev/sources.js");
      this.#stopVite = await serveSources(app, this.plan.sources, folder, settings);
    } else {
      app.serve(serveApp(this.plan.app, settings));
    }
    guide.serve(serveGuide({ app: app.origin, bank: bank.origin, staffPassword, custodians, mergeS, threads: () => inbox.threads() }));
    const origins = { app: app.origin, bank: bank.origin, guide: guide.origin, inbox: guide.origin + INBOX_PATH, login: login.origin };
    const files = { "custodians.json": usual.custodians, "login.json": usual.login, "vault.json": usual.vault };
    const developer = this.plan.origin ? files : undefined;
    return { ...origins, staff_password: staffPassword, custodians: custodians.map(({ id }) => id), folder, developer };
  }

  /** Waits until every process has ended. A start that is under way starts no further one. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    // A port waits for its WebSockets, and Vite closes those.
    await this.#stopVite?.();
    await Promise.all(this.#ports.map((port) => port.close()));
    await Promise.all(this.#programs.map((program) => program.stop()));
    await this.#inbox?.close();
  }

  async #run(program: Program): Promise<void> {
    if (this.#isStopped) {
      throw new Error("the demo has ended");
    }
    this.#programs.push(program);
    await program.start();
  }
}

/** A server's settings under `notices`. Its mails call the app by the name that the app shows. */
function noticesOf(operator: string, mail: object, { name }: { name?: unknown }): object {
  const from = `notices@${operator.toLowerCase().replace(/[^a-z]+/g, "-")}.example`;
  return { server_name: operator, app_name: name ?? APP_NAME, mail: { ...mail, from, ca_file: "../ca.pem" } };
}

/** The app's settings.json. */
function settingsOf(ports: Ports, vault: Server, service: Server, custodians: readonly Custodian[]): Record<string, unknown> {
  const [, , , login, vaultPort, servicePort, ...custodianPorts] = ports;
  const own = { node_id: service.id, region: "eu-west", operator: OPERATOR, address: servicePort.origin };
  const nodes = custodians.map(({ id, region, operator }, at) => ({ node_id: id, region, operator, address: custodianPorts[at]?.origin }));
  return {
    name: APP_NAME,
    trial: true,
    levels: ["service", "custodians", "own"],
    service: { set_id: SERVICE_SET_ID, threshold: 1, nodes: [own] },
    custodians: { set_id: SET_ID, threshold: THRESHOLD, nodes },
    login: { issuer: login.origin, client_id: APP_CLIENT, scope: SCOPE, bound: true },
    vault: { vault_id: vault.id, address: vaultPort.origin },
    log_keys: Object.fromEntries([vault, service, ...custodians].flatMap(({ logKeys }) => Object.entries(logKeys))),
  };
}
