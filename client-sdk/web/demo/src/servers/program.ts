import { type ChildProcess, spawn } from "node:child_process";
import { closeSync, openSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";

const POLL_MS = 50;

export interface ProgramPlan {
  readonly name: string;
  readonly file: string;
  readonly args: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  /** It runs in this folder, and writes its output to serve.log there. */
  readonly folder: string;
  /** Its address, as soon as it answers. A server writes that to the file `address`. */
  findAddress(): Promise<string | undefined>;
}

/** A server's process, which can be stopped and started again. */
export class Program {
  #run: { readonly process: ChildProcess; readonly ended: Promise<unknown>; readonly started: Promise<void> } | undefined;
  #address: string | undefined;

  constructor(private readonly plan: ProgramPlan) {}

  /** Undefined unless it answers. */
  get address(): string | undefined {
    return this.#address;
  }

  /** Waits until it answers. If it ends before that, the error has its output. */
  start(): Promise<void> {
    if (this.#run) {
      return this.#run.started;
    }
    const { file, args, env, folder } = this.plan;
    rmSync(join(folder, "address"), { force: true });
    const log = openSync(join(folder, "serve.log"), "w");
    // The servers call only this machine, which a company's proxy cannot reach.
    const child = spawn(file, args, {
      cwd: folder,
      env: { ...process.env, no_proxy: "localhost,127.0.0.1", ...env },
      stdio: ["ignore", log, log],
    });
    closeSync(log);
    const ended = new Promise((resolve) => child.on("exit", resolve).on("error", resolve)).then(() => {
      this.#run = this.#address = undefined;
    });
    this.#run = { process: child, ended, started: this.#awaitAddress(child) };
    return this.#run.started;
  }

  /** Waits until the process has ended. */
  async stop(signal: NodeJS.Signals = "SIGTERM"): Promise<void> {
    this.#run?.process.kill(signal);
    await this.#run?.ended;
  }

  async #awaitAddress(child: ChildProcess): Promise<void> {
    for (;;) {
      await setTimeout(POLL_MS);
      const address = await this.plan.findAddress();
      if (this.#run?.process !== child) {
        throw new Error(`${this.plan.name} did not start:\n${readFileSync(join(this.plan.folder, "serve.log"), "utf8")}`);
      }
      if (address !== undefined) {
        this.#address = address;
        return;
      }
    }
  }
}
