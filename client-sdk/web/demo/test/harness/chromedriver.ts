/** Chromium by WebDriver, for the stories that Firefox must pass too. */
import { spawn } from "node:child_process";
import { createHash, X509Certificate } from "node:crypto";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { onLoopback } from "../../../sdk/test/harness/chromium.js";
import { type Browser, startSession } from "./webdriver.js";

/** The driver gets a free port on IPv6, and then demands the same number on IPv4. It ends if another socket has that one. */
const PORT_TAKEN = "IPv4 port not available";

/**
 * @param folder It gets the new profile, and the downloads in `Downloads`.
 * @param sites The port of the sites under `.example`.
 * @param certificate In PEM. The browser trusts it for any name.
 */
export async function startChromium(folder: string, sites: number, certificate: Buffer): Promise<Browser> {
  const driver = spawn("chromedriver", ["--port=0"], {
    env: { ...process.env, HOME: folder },
    stdio: ["ignore", "pipe", "ignore"],
    detached: true,
  });
  const lines = createInterface(driver.stdout)[Symbol.asyncIterator]();
  let printed = "";
  async function listening(): Promise<string> {
    for await (const line of lines) {
      printed += `\n${line}`;
      const port = /started successfully on port (\d+)/.exec(line)?.[1];
      if (port) {
        return `127.0.0.1:${port}`;
      }
    }
    throw new Error(`chromedriver has ended. It printed:${printed}`);
  }
  const key = new X509Certificate(certificate).publicKey.export({ type: "spki", format: "der" });
  const { executablePath: binary, args = [] } = onLoopback();
  const own = [
    ..."--headless=new --window-size=1280,900 --lang=en-GB --enable-unsafe-extension-debugging".split(" "),
    `--user-data-dir=${join(folder, "profile")}`,
    `--ignore-certificate-errors-spki-list=${createHash("sha256").update(key).digest("base64")}`,
    ...(process.getuid?.() === 0 ? ["--no-sandbox"] : []),
  ];
  const prefs = { "intl.accept_languages": "en-GB" };
  try {
    return await startSession(driver, listening, { "goog:chromeOptions": { binary, args: [...args, ...own], prefs } }, sites);
  } catch (thrown) {
    if (!printed.includes(PORT_TAKEN)) {
      throw thrown;
    }
    return startChromium(folder, sites, certificate);
  }
}

/** Installs an unpacked extension while the browser runs. The driver cannot send this command. */
export async function loadUnpacked(folder: string, path: string): Promise<void> {
  const [port, place] = (await readFile(join(folder, "profile/DevToolsActivePort"), "utf8")).split("\n");
  const socket = new WebSocket(`ws://127.0.0.1:${port}${place}`);
  await once(socket, "open");
  socket.send(JSON.stringify({ id: 1, method: "Extensions.loadUnpacked", params: { path } }));
  const { error } = JSON.parse((await once(socket, "message"))[0].data);
  socket.close();
  if (error) {
    throw new Error(`Chromium refuses the extension: ${error.message}`);
  }
}
