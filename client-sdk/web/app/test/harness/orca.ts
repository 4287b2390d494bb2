/** Debian's Orca on a desktop of its own. A test presses real keys there, and reads what Orca says from its debug log. */
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { promisify } from "node:util";
import type { LaunchOptions, Locator } from "playwright-core";
import { afterAll, afterEach, expect, vi } from "vitest";
import { PATIENCE_MS } from "./app.js";

/** Without a synthesiser, Orca only logs its speech. It must write each line at once, and repeat no key that is pressed. */
const CUSTOMISATIONS = `
import orca.debug, orca.settings
orca.debug.debugFile.reconfigure(line_buffering=True)
orca.settings.speechServerFactory = None
orca.settings.speechFactoryModules = []
orca.settings.enableKeyEcho = False
orca.settings.sayAllOnLoad = False
`;

const until = (check: () => Promise<void>) => vi.waitFor(check, { timeout: PATIENCE_MS, interval: 100 });

export function useOrca() {
  const started: ChildProcess[] = [];
  const env: Record<string, string> = { PATH: process.env.PATH!, LANG: "C.UTF-8", GSETTINGS_BACKEND: "memory", ACCESSIBILITY_ENABLED: "1" };
  let folder: string;
  /** The length of the speech that the test has already heard. */
  let heard = 0;

  const log = () => readFile(join(folder, "orca.log"), "utf8").catch(() => "");
  const speech = async () =>
    [...(await log()).matchAll(/SPEECH OUTPUT: '(.*?)' ?(?:voice=\w+)?(?:\{.*|None)?$/gm)].map(([, words]) => `${words!.trim()} `).join("");
  const xdotool = (...words: string[]) => promisify(execFile)("xdotool", words, { env });

  function start(program: string, ...words: string[]): ChildProcess {
    started.push(spawn(program, words, { env, stdio: ["ignore", "pipe", "ignore"] }));
    return started.at(-1)!;
  }

  async function firstLineOf(child: ChildProcess): Promise<string> {
    await once(child, "spawn");
    for await (const line of createInterface(child.stdout!)) {
      return line;
    }
    throw new Error(`${child.spawnfile} has ended`);
  }

  const orca = {
    /** Starts the desktop, and gives the options for a Chromium on it. */
    async launch(options: LaunchOptions): Promise<LaunchOptions> {
      folder = env.HOME = env.XDG_RUNTIME_DIR = await mkdtemp(join(tmpdir(), "orca-"));
      await writeFile(join(folder, "orca-customizations.py"), CUSTOMISATIONS);
      env.DISPLAY = `:${await firstLineOf(start("Xvfb", "-displayfd", "1", "-screen", "0", "1400x1000x24", "-nolisten", "tcp", "-noreset"))}`;
      env.DBUS_SESSION_BUS_ADDRESS = await firstLineOf(start("dbus-daemon", "--session", "--nofork", "--print-address"));
      const reader = start("orca", "--user-prefs", folder, "--debug-file", join(folder, "orca.log"), "--disable", "braille");
      // Orca prints only why it does not start, for example because this user already runs one.
      const refusal = firstLineOf(reader).then((line) => Promise.reject(new Error(line)));
      await Promise.race([orca.says("Screen reader on"), refusal]);
      return { ...options, headless: false, env, args: [...options.args!, "--force-renderer-accessibility"] };
    },

    /** The desktop has no window manager, so the test gives the keyboard to the app's window. */
    async turnToApp(): Promise<void> {
      await xdotool("search", "--sync", "--onlyvisible", "--name", "Acme Vault", "windowfocus", "--sync");
    },

    /** Ends when Orca has seen the key go up. */
    async press(key: string): Promise<void> {
      const releases = async () => (await log()).split("^^^^^ PROCESS ATSPI_KEY_RELEASED_EVENT").length;
      const before = await releases();
      await xdotool("key", key);
      await until(async () => expect(await releases()).toBeGreaterThan(before));
    },

    async type(text: string): Promise<void> {
      // Until Orca has noticed a field, it takes letters as its own commands.
      await until(async () => expect((await log()).match(/_inFocusMode: \w+/g)?.at(-1)).toContain("True"));
      await xdotool("type", "--", text);
    },

    allSaid: speech,

    /** Waits until Orca has said this. Gives all that it has said since the last such wait, up to these words. */
    async says(words: string | RegExp): Promise<string> {
      let fresh = "";
      await until(async () => expect((fresh = (await speech()).slice(heard))).toMatch(words));
      const found = typeof words === "string" ? words : words.exec(fresh)![0];
      const said = fresh.slice(0, fresh.indexOf(found) + found.length);
      heard += said.length;
      return said;
    },

    /** Presses Tab until this control has the focus. */
    async tabTo(control: Locator): Promise<void> {
      await control.waitFor();
      for (let presses = 0; !(await control.evaluate((element) => element === document.activeElement)); presses++) {
        expect(presses).toBeLessThan(30);
        const former = await control.page().evaluateHandle(() => document.activeElement);
        await orca.press("Tab");
        await control.page().waitForFunction((element) => element !== document.activeElement, former);
      }
    },

    /** Reads line by line with the down arrow, until Orca has said these words. Gives all that it has said. */
    async readTo(words: string): Promise<string> {
      let said = "";
      for (let presses = 0; !said.includes(words); presses++) {
        expect(presses, said).toBeLessThan(60);
        await orca.press("Down");
        said += await orca.says(/\S.*/);
      }
      return said;
    },
  };

  afterEach(async ({ task }) => {
    if (task.result?.state === "fail") {
      console.error(`Orca has said:\n${await speech()}`);
    }
    heard = (await speech()).length;
  });

  afterAll(async () => {
    // Orca handles other signals only at its next event. The services of the session end with their bus.
    for (const child of started.reverse().filter(({ pid, exitCode }) => pid && exitCode === null)) {
      child.kill(child.spawnfile === "orca" ? "SIGKILL" : "SIGTERM");
      await once(child, "exit");
    }
    await rm(folder, { recursive: true, force: true });
  });

  return orca;
}
