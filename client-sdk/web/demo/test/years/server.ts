/** A node or the vault, in a folder of its own. It keeps its address over all its starts. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { setTimeout } from "node:timers/promises";
import { run } from "../../../sdk/test/harness/servers.js";
import { PATIENT } from "../../../sdk/test/harness/user.js";
import type { Clock } from "./clock.js";

const CONFIG = ["--config", "server.json"];

/** A server lives for seconds, so .NET need not compile any method again. */
const SHORT_LIVED = { DOTNET_TC_CallCounting: "0" };

export class Server {
  /** The output since the last start. */
  log = "";
  #running: { readonly process: ChildProcess; readonly ended: Promise<unknown> } | undefined;

  constructor(
    readonly name: string,
    private readonly program: string,
    readonly folder: string,
    readonly address: string,
    private readonly clock: Clock,
  ) {}

  /** Runs a command of the program with the server's settings, and gives its output. */
  async command(...words: string[]): Promise<string> {
    return (await run(this.program, [...words, ...CONFIG], this.#options)).stdout;
  }

  /** The operator of a stopped node restores a fresh backup, and types the sentence that the command asks for. */
  async restore(): Promise<void> {
    await this.command("backup", "--to", "copy.db");
    const restore = ["restore", "--from", "copy.db", "--replace"];
    const question: string = await this.command(...restore).catch(({ stderr }) => stderr);
    await this.command(...restore, "--accept", /--accept "(.+)"/.exec(question)?.[1] ?? question);
  }

  /** Returns once it is ready. For that, its witnesses must start too. */
  async start(): Promise<void> {
    const process = spawn(this.program, ["serve", ...CONFIG], { ...this.#options, stdio: ["ignore", "pipe", "pipe"] });
    this.#running = { process, ended: once(process, "close") };
    this.log = "";
    [process.stdout, process.stderr].forEach((output) => output.on("data", (text) => (this.log += text)));
    await this.#until("get ready", async () => (await this.#readiness()) === 200);
  }

  async stop(signal: NodeJS.Signals = "SIGTERM"): Promise<void> {
    this.#running?.process.kill(signal);
    await this.#running?.ended;
    this.#running = undefined;
  }

  async untilNotReady(): Promise<void> {
    await this.#until("notice its fault", async () => (await this.#readiness()) === 503);
  }

  /** Returns when the mail server has taken every reminder of today. */
  async untilReminded(): Promise<void> {
    await this.#until("store its reminders", () => this.log.includes("all reminders to renew are stored"));
    const now = Date.now();
    using database = new DatabaseSync(join(this.folder, "data/custodian.db"), { readOnly: true, timeout: 60_000 });
    const due = database.prepare("SELECT 1 FROM notice_mails WHERE events > 0 AND due_ms <= ?");
    await this.#until("send its reminders", () => !due.get(now));
  }

  get #options() {
    return { cwd: this.folder, env: { ...this.clock.environment, ...SHORT_LIVED, SOFTHSM2_CONF: join(this.folder, "softhsm2.conf") } };
  }

  async #readiness(): Promise<number | undefined> {
    const answer = await fetch(`${this.address}/readyz`).catch(() => undefined);
    await answer?.arrayBuffer();
    return answer?.status;
  }

  async #until(what: string, isDone: () => boolean | Promise<boolean>): Promise<void> {
    const end = performance.now() + PATIENT.patienceMs;
    while (!(await isDone())) {
      const process = this.#running?.process;
      if (!process || process.exitCode !== null || process.signalCode !== null || performance.now() > end) {
        throw new Error(`${this.name} did not ${what}:\n${this.log}`);
      }
      await setTimeout(200);
    }
  }
}
