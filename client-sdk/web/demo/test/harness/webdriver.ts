/** Drives a browser by WebDriver, because Playwright needs builds of its own. It has the words of the app's `Tab`. */
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { setTimeout } from "node:timers/promises";
import { openWall } from "./wall.js";

const PATIENCE_MS = Number(process.env.TESTS_PATIENCE_S ?? 200) * 1000;
const ENTER = "\uE007";
const ELEMENT = "element-6066-11e4-a52e-4f735466cecf";

/** WebKit's driver never answers a call if the page moves to another process meanwhile. So a test stops waiting, and looks again. */
const UNANSWERED_MS = 10_000;

/** A new screen moves the focus to its heading in an effect, which could take a key press away. React runs its effects in a message. */
const AFTER_EFFECTS = "new Promise((end) => { const line = new MessageChannel(); line.port1.onmessage = end; line.port2.postMessage(0); })";

/** The page is not there yet, or has just drawn itself again. */
const TOO_EARLY = /^(unanswered|no such element|no such frame|stale element reference|element not interactable)/;

/**
 * Starts a browser. All addresses but those on loopback go to a proxy that hangs up.
 * @param driver It leads its own process group, which ends with the browser.
 * @param listening Gives the driver's host and port as soon as it listens.
 * @param options The capabilities that only this browser knows.
 * @param sites See {@link openWall}.
 */
export async function startSession(
  driver: ChildProcess,
  listening: () => Promise<string>,
  options: object,
  sites?: number,
): Promise<Browser> {
  await once(driver, "spawn").catch((cause: unknown) => {
    throw new Error(`${driver.spawnfile} is not on the PATH; tests/run.sh or tests/long.sh installs it`, { cause });
  });
  const ended = once(driver, "exit");
  const wall = await openWall(sites);
  async function stopDriver(): Promise<void> {
    wall.close();
    if (driver.exitCode === null) {
      process.kill(-driver.pid!);
    }
    await ended;
  }
  try {
    const sessions = `http://${await listening()}/session`;
    const proxy = { proxyType: "manual", httpProxy: wall.address, sslProxy: wall.address, noProxy: ["localhost", "127.0.0.1"] };
    const { sessionId } = await call("POST", sessions, { capabilities: { alwaysMatch: { proxy, ...options } } });
    return new Browser(`${sessions}/${sessionId}`, stopDriver);
  } catch (thrown) {
    await stopDriver();
    throw thrown;
  }
}

export class Browser {
  constructor(
    private readonly session: string,
    private readonly stopDriver: () => Promise<void>,
  ) {}

  /** Any command of the driver, such as `refresh`. */
  async command(path: string, body: object = {}, method = "POST"): Promise<any> {
    return call(method, `${this.session}/${path}`, method === "POST" ? body : undefined);
  }

  async visit(url: string): Promise<void> {
    await this.command("url", { url });
  }

  /** The button or link with this text, or with a part that has it. If a dialog is open, it presses the one in there. */
  async press(name: string): Promise<void> {
    const usable = "[self::button or self::a][not(@disabled or @aria-disabled)][not(ancestor::*[@inert or @hidden])]";
    const inFront = "[ancestor::*[@role='dialog'] or not(//*[@role='dialog'])]";
    await this.#strike(`//*${usable}${inFront}[descendant-or-self::*[normalize-space()="${name}"]]`, ENTER);
  }

  /** Ticks the box, or chooses the option, whose label has this text. */
  async tick(label: string): Promise<void> {
    await this.#strike(`//label[contains(., "${label}")]//input`, " ");
  }

  async fill(label: string, text: string): Promise<void> {
    await this.type(inputOf(label), text);
  }

  /** Each browser wants other keys for a date. So this sets the value, as the browser's calendar does. */
  async pickDate(label: string, date: string): Promise<void> {
    const script = `Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, "value").set.call(arguments[0], arguments[1]);
      arguments[0].dispatchEvent(new Event("input", { bubbles: true }));`;
    await this.#with(inputOf(label), (element) =>
      call("POST", `${this.session}/execute/sync`, { script, args: [{ [ELEMENT]: element.split("/").at(-1) }, date] }),
    );
  }

  async chooseFile(file: string): Promise<void> {
    await this.type("//input[@type='file']", file);
  }

  /** Goes through the menu "Add". A driver cannot answer the system's dialog for files, so that must not open. */
  async addFile(file: string): Promise<void> {
    await this.press("Add");
    await this.evaluate(`addEventListener("click", (event) => event.target.type === "file" && event.preventDefault(), true)`);
    await this.#strike("//*[@role='menuitem'][normalize-space()='Add files']", ENTER);
    await this.chooseFile(file);
  }

  async sees(text: string): Promise<void> {
    await this.#with(`//body[contains(., "${text}")]`, () => undefined);
  }

  /** Gives the value of an expression in the page, or nothing while the browser is between two pages. */
  async evaluate(expression: string): Promise<unknown> {
    return callOrGoOn(`${this.session}/execute/sync`, { script: `return ${expression}`, args: [] });
  }

  async quit(): Promise<void> {
    await call("DELETE", this.session).finally(this.stopDriver);
  }

  /** Types into the field at an XPath. */
  async type(path: string, text: string): Promise<void> {
    await this.#with(path, (element) => call("POST", `${element}/value`, { text }));
  }

  /** A click would miss if a banner pushed the screen down at that moment. Firefox drops any input while a page waits for its styles. */
  async #strike(path: string, text: string): Promise<void> {
    await this.#with(path, async (element) => {
      if ((await this.evaluate(`${AFTER_EFFECTS}.then(() => document.readyState)`)) !== "complete") {
        throw new Error("element not interactable: the page still loads");
      }
      await callOrGoOn(`${element}/value`, { text });
    });
  }

  /** Waits for the element at an XPath, and gives `use` its address. */
  async #with(path: string, use: (element: string) => unknown): Promise<unknown> {
    for (const end = Date.now() + PATIENCE_MS; ; await setTimeout(200)) {
      try {
        const found = await callOrGoOn(`${this.session}/element`, { using: "xpath", value: path });
        if (!found) {
          throw new Error("unanswered");
        }
        return await use(`${this.session}/element/${found[ELEMENT]}`);
      } catch (cause) {
        if (!TOO_EARLY.test((cause as Error).message) || Date.now() > end) {
          throw new Error(`The browser failed at ${path}. It shows:\n${await this.evaluate("document.body.innerText")}`, { cause });
        }
      }
    }
  }
}

function inputOf(label: string): string {
  return `//*[self::input or self::textarea][@aria-labelledby = //*[normalize-space()="${label}"]/@id]`;
}

/** Gives undefined if no answer comes. */
async function callOrGoOn(address: string, body: object): Promise<any> {
  const signal = AbortSignal.timeout(UNANSWERED_MS);
  return call("POST", address, body, signal).catch((thrown) => (signal.aborted ? undefined : Promise.reject(thrown)));
}

async function call(method: string, address: string, body?: object, signal?: AbortSignal): Promise<any> {
  const response = await fetch(address, { method, headers: { "Content-Type": "application/json" }, body: JSON.stringify(body), signal });
  const { value } = await response.json();
  if (!response.ok) {
    throw new Error(`${value.error}: ${value.message}`);
  }
  return value;
}
