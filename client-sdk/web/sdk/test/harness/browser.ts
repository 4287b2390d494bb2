/** Starts the Chromium on the PATH. It reaches only loopback, and trusts the certificate of the test's servers. */
import { createHash, X509Certificate } from "node:crypto";
import { readFileSync } from "node:fs";
import { mkdtemp } from "node:fs/promises";
import { join } from "node:path";
import { type BrowserContext, chromium, type LaunchOptions } from "playwright-core";
import { onLoopback } from "./chromium.js";
import { APP } from "./servers.js";
import { realm } from "./user.js";
import type { Site } from "./web-project.js";

/** It shows the same site as {@link APP}, and no server lists it. */
export const OTHER_ORIGIN = "http://localhost:5174";

/** A browser with a new profile on disk. A private window would keep its files in memory. */
export async function startBrowser(site: Site, ...flags: string[]): Promise<BrowserContext> {
  const profile = await chromium.launchPersistentContext(await mkdtemp(join(realm.folder, "profile-")), launchOptions(site, ...flags));
  // The test's own limit counts.
  profile.setDefaultTimeout(0);
  return profile;
}

export function launchOptions(site: Site, ...flags: string[]): LaunchOptions {
  const key = new X509Certificate(readFileSync(join(realm.folder, "tls.pem"))).publicKey.export({ type: "spki", format: "der" });
  const maps = [APP, OTHER_ORIGIN].map((origin) => `MAP ${new URL(origin).host} 127.0.0.1:${site.port}`);
  return onLoopback(maps, [`--ignore-certificate-errors-spki-list=${createHash("sha256").update(key).digest("base64")}`, ...flags]);
}
