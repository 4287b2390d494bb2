/** A person's browser, with an authenticator for passkeys. */
import { mkdir, mkdtemp, readFile, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { IS_LONG } from "../../../sdk/test/harness/effort.js";
import { SECRET } from "../../../sdk/test/harness/person.js";
import { run } from "../../../sdk/test/harness/servers.js";
import { loadUnpacked, startChromium } from "../harness/chromedriver.js";
import { startFirefox } from "../harness/firefox.js";
import type { Browser } from "../harness/webdriver.js";
import { type Acme, LOGIN } from "./acme.js";

export type BrowserName = "chromium" | "firefox";

/** Only tests/long.sh installs Firefox. */
export const BROWSERS: BrowserName[] = IS_LONG ? ["chromium", "firefox"] : ["chromium"];

export const PATIENT = { timeout: Number(process.env.TESTS_PATIENCE_S ?? 200) * 1000, interval: 100 };

export const ALLOW = "Let the extension reach your custodians";

const AUTHENTICATOR = {
  protocol: "ctap2_1",
  transport: "internal",
  hasResidentKey: true,
  hasUserVerification: true,
  isUserVerified: true,
  extensions: ["prf"],
};

export class Computer {
  private constructor(
    private readonly acme: Acme,
    readonly name: BrowserName,
    readonly folder: string,
    readonly browser: Browser,
    private readonly authenticator: string,
  ) {}

  static async start(acme: Acme, name: BrowserName): Promise<Computer> {
    const folder = await mkdtemp(join(acme.folder, "browser-"));
    await mkdir(join(folder, "Downloads"));
    const browser = await (name === "firefox" ? startFirefox(folder, acme.sites) : startChromium(folder, acme.sites, acme.certificate));
    onTestFinished(() => browser.quit());
    return new Computer(acme, name, folder, browser, await browser.command("webauthn/authenticator", AUTHENTICATOR));
  }

  get downloads(): string {
    return join(this.folder, "Downloads");
  }

  /**
   * The tab must be at the app's host. The extension takes it over when it is ready.
   * @param change Changes the settings inside the extension, in Chromium only.
   */
  async installExtension(change?: (settings: any) => void): Promise<void> {
    const archive = join(this.acme.folder, `out/current/extension/${this.name}.zip`);
    if (this.name === "firefox") {
      await this.browser.command("moz/addon/install", { path: archive, temporary: true });
    } else {
      const path = join(this.folder, "extension");
      await run("/usr/bin/python3", ["-m", "zipfile", "--extract", archive, path]);
      if (change) {
        const settings = JSON.parse(await readFile(join(path, "settings.json"), "utf8"));
        change(settings);
        await writeFile(join(path, "settings.json"), JSON.stringify(settings));
      }
      await loadUnpacked(this.folder, path);
    }
    await this.browser.sees(ALLOW);
    if (this.name === "chromium") {
      // A driver cannot answer Chromium's prompt. It shows none for sites that the person has added in its settings.
      const hosts = await this.browser.evaluate("chrome.runtime.getManifest().optional_host_permissions");
      await this.#inSettings(`Promise.all(${JSON.stringify(hosts)}.map((host) => chrome.developerPrivate.addHostPermission(id, host)))`);
    }
    await this.browser.press("Continue");
    await this.browser.sees("Extension");
    await this.#untilRedirects(24);
  }

  /** The person takes all sites from the extension, in Chromium's settings. The tab must be in the extension. */
  async withdrawPermissions(): Promise<void> {
    await this.#inSettings(`chrome.developerPrivate.updateExtensionConfiguration({ extensionId: id, hostAccess: "ON_CLICK" })`);
    await this.#untilRedirects(0);
  }

  /** Runs a script with the extension's `id`, in a further tab. */
  async #inSettings(script: string): Promise<void> {
    const { browser } = this;
    const [id, handle] = [await browser.evaluate("location.host"), await browser.command("window", {}, "GET")];
    await browser.command("window", await browser.command("window/new"));
    await browser.visit("chrome://extensions");
    await browser.evaluate(`((id) => ${script})("${id}")`);
    await browser.command("window", {}, "DELETE");
    await browser.command("window", { handle });
  }

  async #untilRedirects(count: number): Promise<void> {
    const rules = "chrome.declarativeNetRequest.getDynamicRules()";
    await this.until(`${rules}.then((all) => all.filter(({ action }) => action.type === "redirect").length)`).toBe(count);
  }

  /** Waits for an expression in the page to have a value. */
  until(expression: string) {
    return expect.poll(() => this.browser.evaluate(expression), PATIENT);
  }

  /** Each computer has a person of its own. The provider asks for the password only if they have no session there. */
  async signIn(): Promise<void> {
    const { browser } = this;
    await browser.press("Sign in");
    await this.until(`location.origin + " " + document.readyState`).toBe(`${LOGIN} complete`);
    if (await browser.evaluate("document.querySelector('[name=login]') !== null")) {
      await browser.type("//input[@name='login']", basename(this.folder));
      await browser.type("//input[@name='password']", "any");
      await browser.press("Sign-in");
    }
    await browser.sees("Authorize");
    await browser.press("Continue");
    await browser.sees("Signed in as");
  }

  async giveSecret(button: string): Promise<void> {
    await this.browser.fill("Your secret", SECRET);
    await this.browser.press(button);
  }

  async chooseSecret(button: string): Promise<void> {
    await this.browser.fill("New secret", SECRET);
    await this.browser.fill("Type the secret once more", SECRET);
    await this.browser.press(button);
  }

  async addPasskey(name: string): Promise<void> {
    await this.browser.press("Protection");
    await this.browser.press("Passkeys");
    await this.browser.press("Add a passkey");
    await this.createPasskey(name);
  }

  async createPasskey(name: string): Promise<void> {
    await this.giveSecret("Continue");
    await this.browser.fill("Name of the passkey", name);
    await this.browser.press("Create the passkey");
    await this.until(`document.querySelector('[aria-label="Remove ${name}"]') !== null`).toBe(true);
  }

  async deletePasskey(domain: string): Promise<void> {
    const path = `webauthn/authenticator/${this.authenticator}/credentials`;
    const all: { rpId: string; credentialId: string }[] = await this.browser.command(path, undefined, "GET");
    await this.browser.command(`${path}/${all.find(({ rpId }) => rpId === domain)!.credentialId}`, undefined, "DELETE");
  }

  async store(name: string, content: Buffer | string): Promise<void> {
    await writeFile(join(this.folder, name), content);
    await this.browser.addFile(join(this.folder, name));
    await this.browser.sees("The file is stored");
    await this.browser.sees(name);
  }

  /** Gives the text of the printed page, and its code. */
  async makeSheet(): Promise<{ page: string; code: string }> {
    const { browser } = this;
    await browser.press("Protection");
    await browser.press("Recovery sheets");
    await browser.press("Make a recovery sheet");
    await browser.tick("For my own drawer");
    await browser.press("Continue");
    await this.giveSecret("Continue");
    await browser.press("Continue without warnings");
    await browser.sees("Print your sheet");
    const textOf = async (name: string) => String(await browser.evaluate(`document.querySelector(".${name}").textContent`));
    const [page, code] = [await textOf("sheet-page"), await textOf("sheet-code")];
    await browser.press("I have printed it");
    await browser.fill("Last group of the code", code.slice(-4));
    await browser.press("Finish");
    await browser.press("Done");
    return { page, code };
  }
}
