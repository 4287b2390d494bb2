/** Debian's WebKitGTK. It has Safari's engine, but neither a private file system nor passkeys. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readdirSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { setTimeout } from "node:timers/promises";
import { type Browser, startSession } from "./webdriver.js";

/** @param folder It gets the downloads. */
export async function startWebKit(folder: string): Promise<Browser> {
  const port = await freePort();
  const env = { ...process.env, HOME: folder, LANGUAGE: "en_GB", WEBKIT_DISABLE_COMPOSITING_MODE: "1" };
  // It cannot run without a screen.
  const driver = spawn("xvfb-run", ["--auto-servernum", "WebKitWebDriver", `--port=${port}`], {
    cwd: folder,
    env,
    stdio: "ignore",
    detached: true,
  });
  async function listening(): Promise<string> {
    while (!(await fetch(`http://127.0.0.1:${port}/status`).catch(() => undefined))) {
      if (driver.exitCode !== null) {
        throw new Error(`WebKitWebDriver ended with status ${driver.exitCode}`);
      }
      await setTimeout(100);
    }
    return `127.0.0.1:${port}`;
  }
  const binary = readdirSync("/usr/lib")
    .map((name) => `/usr/lib/${name}/webkit2gtk-4.1/MiniBrowser`)
    .find(existsSync);
  return startSession(driver, listening, { "webkitgtk:browserOptions": { binary, args: ["--automation"] } });
}

/** The driver does not tell which port it has chosen itself. */
async function freePort(): Promise<number> {
  const server = createServer();
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  await once(server.close(), "close");
  return port;
}
