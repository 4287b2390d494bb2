/** Starts `custodian-trial`. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { PROGRAMS } from "./repository.js";

export interface RunningTrial {
  /** The address that hands out tokens, and stops nodes. */
  readonly control: string;
  /** Its standard error so far. */
  messages(): string;
  stop(): Promise<void>;
}

/** tests/release-folder.sh names a release's command, with one word in each line. */
const COMMAND = process.env.TESTS_TRIAL_COMMAND?.split("\n") ?? [PROGRAMS.trial];

/** @param cwd It gets the folder `trial`. */
export async function startTrial(cwd: string, ...flags: string[]): Promise<RunningTrial> {
  const trial = spawn(COMMAND[0]!, [...COMMAND.slice(1), ...flags], { cwd, stdio: ["ignore", "pipe", "pipe"], detached: true });
  const ended = once(trial, "close");
  let messages = "";
  trial.stderr.on("data", (text) => (messages += text));
  async function stop() {
    if (trial.exitCode === null && trial.signalCode === null) {
      // The whole group gets the signal, because npx does not pass it on.
      process.kill(-trial.pid!);
    }
    await ended;
  }
  for await (const line of createInterface(trial.stdout)) {
    const control = /^ready at (\S+)$/.exec(line)?.[1];
    if (control) {
      trial.stdout.resume();
      return { control, messages: () => messages, stop };
    }
  }
  await ended;
  throw new Error(`the trial ended with status ${trial.exitCode}: ${messages}`);
}
