import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { type Browser, startSession } from "./webdriver.js";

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

/** A driver cannot answer the browser's own prompts: for a passkey, and for an extension's permissions. */
const WITHOUT_PROMPTS = {
  "extensions.webextOptionalPermissionPrompts": false,
  // The list of downloads would take the keyboard from the page.
  "browser.download.alwaysOpenPanel": false,
  "browser.download.panel.shown": true,
  "security.webauthn.allow_with_certificate_override": true,
  "security.webauth.webauthn_enable_softtoken": true,
  "security.webauth.webauthn_enable_usbtoken": false,
};

/**
 * @param folder It gets the new profile, and the downloads in `Downloads`.
 * @param sites The port of the sites under `.example`. The browser then takes any certificate.
 */
export async function startFirefox(folder: string, sites?: number): Promise<Browser> {
  const options = ["--host", "127.0.0.1", "--port", "0", "--websocket-port", "0", "--profile-root", folder];
  const driver = spawn("geckodriver", options, {
    env: { ...process.env, HOME: folder },
    stdio: ["ignore", "pipe", "ignore"],
    detached: true,
  });
  const firstLine = once(createInterface(driver.stdout), "line");
  const prefs = {
    ...QUIET,
    ...WITHOUT_PROMPTS,
    "intl.accept_languages": "en-GB",
    "browser.download.folderList": 2,
    "browser.download.dir": join(folder, "Downloads"),
  };
  const listening = async () => /Listening on (\S+)/.exec((await firstLine)[0])![1]!;
  return startSession(
    driver,
    listening,
    { acceptInsecureCerts: sites !== undefined, "moz:firefoxOptions": { args: ["-headless"], prefs } },
    sites,
  );
}
