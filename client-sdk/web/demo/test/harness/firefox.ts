/** Drives Firefox by WebDriver, because Playwright needs a build of its own. It has the words of the app's `Tab`. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { createInterface } from "node:readline";
import { setTimeout } from "node:timers/promises";

const PATIENCE_MS = Number(process.env.TESTS_PATIENCE_S ?? 200) * 1000;
const ELEMENT = "element-6066-11e4-a52e-4f735466cecf";

/** The page is not there yet, or has just drawn itself anew. */
const TOO_EARLY = /^(no such element|stale element reference|element not interactable|element click intercepted)/;

const QUIET = {
  "app.update.disabledForTesting": true,
  "datareporting.policy.dataSubmissionEnabled": false,
  "toolkit.telemetry.enabled": false,
  "network.captive-portal-service.enabled": false,
  "network.connectivity-service.enabled": false,
  "network.dns.disablePrefetch": true,
  "network.proxy.allow_bypass": false,
  "network.proxy.failover_direct": false,
  "network.trr.mode": 5,
};

/**
 * A Firefox with a new profile. All addresses but those on loopback go to a proxy that hangs up.
 * @param folder It gets the profile and the downloads.
 */
export async function startFirefox(folder: string): Promise<Firefox> {
  const wall = createServer((caller) => caller.destroy());
  await once(wall.listen(0, "127.0.0.1").unref(), "listening");
  const nowhere = `127.0.0.1:${(wall.address() as AddressInfo).port}`;
  const options = ["--host", "127.0.0.1", "--port", "0", "--websocket-port", "0", "--profile-root", folder];
  const driver = spawn("geckodriver", options, { env: { ...process.env, HOME: folder }, stdio: ["ignore", "pipe", "ignore"] });
  await once(driver, "spawn").catch((cause: unknown) => {
    throw new Error("geckodriver is not on the PATH; tests/long.sh installs it", { cause });
  });
  const ended = once(driver, "exit");
  async function stopDriver(): Promise<void> {
    driver.kill();
    wall.close();
    await ended;
  }
  try {
    const [line] = await once(createInterface(driver.stdout), "line");
    const sessions = `http://${/Listening on (\S+)/.exec(line)![1]}/session`;
    const prefs = { ...QUIET, "intl.accept_languages": "en-GB", "browser.download.folderList": 2, "browser.download.dir": folder };
    const alwaysMatch = {
      proxy: { proxyType: "manual", httpProxy: nowhere, sslProxy: nowhere },
      "moz:firefoxOptions": { args: ["-headless"], prefs },
    };
    const { sessionId } = await call("POST", sessions, { capabilities: { alwaysMatch } });
    return new Firefox(`${sessions}/${sessionId}`, stopDriver);
  } catch (thrown) {
    await stopDriver();
    throw thrown;
  }
}

export class Firefox {
  constructor(
    private readonly session: string,
    private readonly stopDriver: () => Promise<void>,
  ) {}

  async visit(url: string): Promise<void> {
    await call("POST", `${this.session}/url`, { url });
  }

  /** The button or link with this text, or with a part that has it. If a dialog is open, it presses the one in there. */
  async press(name: string): Promise<void> {
    const path = `//*[self::button or self::a][not(ancestor::*[@inert])][descendant-or-self::*[normalize-space()="${name}"]]`;
    await this.#with(path, (element) => call("POST", `${element}/click`, {}));
  }

  async fill(label: string, text: string): Promise<void> {
    await this.#type(`//input[@aria-labelledby = //*[normalize-space()="${label}"]/@id]`, text);
  }

  async chooseFile(file: string): Promise<void> {
    await this.#type("//input[@type='file']", file);
  }

  async sees(text: string): Promise<void> {
    await this.#with(`//body[contains(., "${text}")]`, () => undefined);
  }

  /** Gives the value of an expression in the page. */
  async evaluate(expression: string): Promise<unknown> {
    return call("POST", `${this.session}/execute/sync`, { script: `return ${expression}`, args: [] });
  }

  async quit(): Promise<void> {
    await call("DELETE", this.session).finally(this.stopDriver);
  }

  async #type(path: string, text: string): Promise<void> {
    await this.#with(path, (element) => call("POST", `${element}/value`, { text }));
  }

  /** Waits for the element at an XPath, and gives `use` its address. */
  async #with(path: string, use: (element: string) => unknown): Promise<unknown> {
    for (const end = Date.now() + PATIENCE_MS; ; await setTimeout(200)) {
      try {
        const found = await call("POST", `${this.session}/element`, { using: "xpath", value: path });
        return await use(`${this.session}/element/${found[ELEMENT]}`);
      } catch (cause) {
        if (!TOO_EARLY.test((cause as Error).message) || Date.now() > end) {
          throw new Error(`Firefox failed at ${path}. It shows:\n${await this.evaluate("document.body.innerText")}`, { cause });
        }
      }
    }
  }
}

async function call(method: string, address: string, body?: object): Promise<any> {
  const response = await fetch(address, { method, headers: { "Content-Type": "application/json" }, body: JSON.stringify(body) });
  const { value } = await response.json();
  if (!response.ok) {
    throw new Error(`${value.error}: ${value.message}`);
  }
  return value;
}
