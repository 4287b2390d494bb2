/** Runs deploy/demo.sh with the programs as they are built. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { ROOT } from "../../../sdk/test/harness/repository.js";
import type { Addresses } from "../../src/trial.js";

export interface RunningDemo extends Addresses {
  /** What it has printed. */
  readonly output: string;
  /** The process group of the script and all its servers. */
  readonly group: number;
  /** Presses a button of the page "What to try", and waits until that is done. */
  custodian(action: "stop" | "start", id: string): Promise<void>;
  /** Presses Ctrl-C, and gives the exit status. */
  interrupt(): Promise<number | null>;
}

/** @param settings They change those of the app. The default is patient. */
export async function startDemo(settings: object = { timeout_s: 120 }, ...args: string[]): Promise<RunningDemo> {
  const folder = await mkdtemp(join(tmpdir(), "custodian-demo-test-"));
  const [readyFile, settingsFile] = [join(folder, "ready.json"), join(folder, "settings.json")];
  await writeFile(settingsFile, JSON.stringify(settings));
  const options = ["--no-build", "--ready-file", readyFile, "--settings", settingsFile, ...args];
  const script = spawn(join(ROOT, "deploy/demo.sh"), options, { detached: true, stdio: ["ignore", "pipe", "pipe"] });
  const ended = once(script, "close").then(() => rm(folder, { recursive: true }));
  let output = "";
  [script.stdout, script.stderr].forEach((stream) => stream.on("data", (text) => (output += text)));
  const runs = () => script.exitCode === null && script.signalCode === null;

  while (!existsSync(readyFile)) {
    if (!runs()) {
      await ended;
      throw new Error(`the demo ended with status ${script.exitCode}:\n${output}`);
    }
    await setTimeout(100);
  }
  const addresses: Addresses = JSON.parse(await readFile(readyFile, "utf8"));
  return {
    ...addresses,
    group: script.pid!,
    get output() {
      return output;
    },
    async custodian(action, id) {
      const { guide } = addresses;
      const response = await fetch(guide, { method: "POST", headers: { origin: guide }, body: new URLSearchParams({ [action]: id }) });
      if (!response.ok) {
        throw new Error(`could not ${action} ${id}: ${await response.text()}`);
      }
    },
    async interrupt() {
      if (runs()) {
        process.kill(-script.pid!, "SIGINT");
      }
      await ended;
      return script.exitCode;
    },
  };
}
