/** Gives the tests of one file the built app and a Chromium. A test fails if a page throws, or breaks its Content-Security-Policy. */
import { type Browser, type BrowserContext, type BrowserContextOptions, chromium, type LaunchOptions } from "playwright-core";
import { afterAll, afterEach, beforeAll, expect, onTestFinished } from "vitest";
import { launchOptions, startBrowser } from "../../../sdk/test/harness/browser.js";
import { APP } from "../../../sdk/test/harness/servers.js";
import { headersOf } from "../../src/settings/headers.js";
import { DESKTOP } from "./inspection.js";
import { PasswordManager } from "./password-manager.js";
import { BUILT, serveApp, usualSettings } from "./site.js";
import { Tab } from "./tab.js";

/** Less than a test's own limit, so that a failure names the step. */
export const PATIENCE_MS = Number(process.env.TESTS_PATIENCE_S ?? 200) * 1000;

/**
 * @param changes They change the usual settings for all tests of the file.
 * @param adapt Changes how Chromium starts.
 */
export function useApp(changes: object = {}, adapt = async (options: LaunchOptions) => options) {
  let site: Awaited<ReturnType<typeof serveApp>>;
  let browser: Browser;
  const complaints: string[] = [];

  const app = {
    /** A test may change them. The next one starts with the usual ones. */
    settings: { ...usualSettings(), ...changes } as Record<string, any>,

    /** The folder of the app's files. A test may serve another version. */
    built: BUILT,

    /** A test may serve the files with other headers. */
    headersOf,

    /** The files that browsers have loaded, by their paths. */
    served: new Map<string, string | Buffer>(),

    /** What pages have thrown, and their breaches of the policy. A test takes out those that it expects. */
    complaints,

    /** A tab in a browser that has never seen the app. */
    async newDevice(options: BrowserContextOptions = {}): Promise<Tab> {
      const profile = await browser.newContext({ viewport: DESKTOP, locale: "en-GB", ...options });
      await prepare(profile);
      return new Tab(await profile.newPage());
    },

    /** The same in a browser of its own, whose profile is on disk. */
    async newDeviceOnDisk(): Promise<Tab> {
      const profile = await startBrowser(site);
      onTestFinished(() => profile.close());
      await prepare(profile);
      return new Tab(profile.pages()[0]!);
    },

    /** The same with a password manager, which has these passwords for the app's origin. */
    async newDeviceWithManager(entries: Record<string, string>): Promise<[Tab, PasswordManager]> {
      const manager = await PasswordManager.start(launchOptions(site), entries);
      onTestFinished(() => manager.profile.close());
      await prepare(manager.profile);
      return [new Tab(manager.profile.pages()[0]!), manager];
    },

    /** Another tab of the same browser. */
    async beside({ page }: Tab): Promise<Tab> {
      return new Tab(await page.context().newPage());
    },
  };

  async function prepare(profile: BrowserContext): Promise<void> {
    profile.setDefaultTimeout(PATIENCE_MS);
    profile.on("weberror", (error) => complaints.push(String(error.error())));
    profile.on("console", (message) => {
      if (message.page()?.url().startsWith(APP) && message.text().includes("Content Security Policy")) {
        complaints.push(message.text());
      }
    });
    // The browser asks before it leaves a page that is at work.
    profile.on("dialog", (dialog) => void dialog.accept().catch(() => undefined));
  }

  beforeAll(async () => {
    site = await serveApp(
      () => app.settings,
      app.served,
      () => app.built,
      (path, settings) => app.headersOf(path, settings),
    );
    browser = await chromium.launch(await adapt(launchOptions(site)));
  });

  afterEach(async ({ task }) => {
    for (const profile of browser.contexts()) {
      for (const page of task.result?.state === "fail" ? profile.pages() : []) {
        console.error(`${page.url().slice(0, 100)} shows:\n${await page.locator("body").innerText()}`);
      }
      await profile.close();
    }
    app.settings = { ...usualSettings(), ...changes };
    app.built = BUILT;
    app.headersOf = headersOf;
    expect(complaints.splice(0)).toEqual([]);
  });

  afterAll(async () => {
    await browser.close();
    await site.close();
  });

  return app;
}
