import { randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { serveApp } from "./http/app.js";
import { openPorts, type Port } from "./http/ports.js";
import { proxyTo } from "./http/proxy.js";
import { APP_CLIENT, SCOPE, serveLogin } from "./login/provider.js";
import { serveGuide } from "./pages/guide.js";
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
  /** The first of the ports. */
  readonly port: number | undefined;
}

/** The content of the ready file. */
export interface Addresses {
  readonly app: string;
  readonly bank: string;
  readonly guide: string;
  readonly login: string;
  readonly staff_password: string;
  readonly custodians: readonly string[];
  readonly folder: string;
}

type Ports = [app: Port, bank: Port, guide: Port, login: Port, vault: Port, service: Port, ...custodians: Port[]];

/** All that the demo runs. */
export class Trial {
  #ports: readonly Port[] = [];
  readonly #programs: Program[] = [];
  #isStopped = false;
  #stopVite: (() => Promise<void>) | undefined;

  constructor(private readonly plan: TrialPlan) {}

  /** Waits until everything answers. */
  async start(): Promise<Addresses> {
    const { folder } = this.plan;
    const ports = (this.#ports = (await openPorts(6 + OPERATORS.length, this.plan.port)) as Ports);
    const [app, bank, guide, login, ...serverPorts] = ports;
    const [clientSecret, staffPassword] = [randomBytes(32).toString("hex"), randomBytes(8).toString("hex")];
    login.serve(serveLogin({ issuer: login.origin, app: app.origin, guide: guide.origin, bankSecret: clientSecret }));

    const issuer = { issuer: login.origin, client_ids: [APP_CLIENT] };
    // Eight servers start at once, perhaps on a slow machine.
    const common = { web: { origins: [app.origin] }, limits: { call_wait_s: 120, handshake_s: 120, headers_s: 120 } };
    const custodians = findCustodians(folder, this.plan.node, { ...common, issuers: [issuer] });
    const service = findService(folder, this.plan.node, { ...common, issuers: [issuer] });
    // The bank has access tokens. A trial's folder may be on a small disk.
    const vault = findVault(folder, this.plan.vault, {
      ...common,
      issuers: [{ ...issuer, access_tokens: true }],
      quota: { reserve_mib: 64 },
    });
    const settings = checkSettings({ ...settingsOf(ports, vault, service, custodians), ...this.plan.settings });
    const authority = readFileSync(join(folder, "ca.pem"), "utf8");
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
    guide.serve(serveGuide({ app: app.origin, bank: bank.origin, staffPassword, custodians }));
    const origins = { app: app.origin, bank: bank.origin, guide: guide.origin, login: login.origin };
    return { ...origins, staff_password: staffPassword, custodians: custodians.map(({ id }) => id), folder };
  }

  /** Waits until every process has ended. A start that is under way starts no further one. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    // A port waits for its WebSockets, and Vite closes those.
    await this.#stopVite?.();
    await Promise.all(this.#ports.map((port) => port.close()));
    await Promise.all(this.#programs.map((program) => program.stop()));
  }

  async #run(program: Program): Promise<void> {
    if (this.#isStopped) {
      throw new Error("the demo has ended");
    }
    this.#programs.push(program);
    await program.start();
  }
}

/** The app's settings.json. */
function settingsOf(ports: Ports, vault: Server, service: Server, custodians: readonly Custodian[]): object {
  const [, , , login, vaultPort, servicePort, ...custodianPorts] = ports;
  const own = { node_id: service.id, region: "eu-west", operator: "Acme", address: servicePort.origin };
  const nodes = custodians.map(({ id, region, operator }, at) => ({ node_id: id, region, operator, address: custodianPorts[at]?.origin }));
  return {
    name: "Acme Vault",
    trial: true,
    levels: ["service", "custodians", "own"],
    service: { set_id: SERVICE_SET_ID, threshold: 1, nodes: [own] },
    custodians: { set_id: SET_ID, threshold: THRESHOLD, nodes },
    login: { issuer: login.origin, client_id: APP_CLIENT, scope: SCOPE, bound: true },
    vault: { vault_id: vault.id, address: vaultPort.origin },
    log_keys: Object.fromEntries([vault, service, ...custodians].flatMap(({ logKeys }) => Object.entries(logKeys))),
  };
}
