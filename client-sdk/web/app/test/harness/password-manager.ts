/** Chromium's own password manager, in a profile on disk. A test cannot answer its question about a first password, so it starts with some. */
import { mkdtemp } from "node:fs/promises";
import { createDecipheriv, pbkdf2Sync } from "node:crypto";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { type BrowserContext, chromium, type LaunchOptions } from "playwright-core";
import { APP } from "../../../sdk/test/harness/servers.js";
import { realm } from "../../../sdk/test/harness/user.js";

declare const chrome: { passwordsPrivate: { addPassword(entry: object): Promise<void> } };

/** Without a keyring, Chromium on Linux encrypts every password under this key. */
const FIXED_KEY = pbkdf2Sync("peanuts", "saltysalt", 1, 16, "sha1");

export class PasswordManager {
  private constructor(
    readonly profile: BrowserContext,
    private readonly folder: string,
  ) {}

  /** @param entries The passwords that it has for the app's origin, by their names. */
  static async start(options: LaunchOptions, entries: Record<string, string>): Promise<PasswordManager> {
    const folder = await mkdtemp(join(realm.folder, "profile-"));
    // This switch would turn the manager off.
    const profile = await chromium.launchPersistentContext(folder, { ...options, ignoreDefaultArgs: ["--enable-automation"] });
    const page = profile.pages()[0]!;
    await page.goto("chrome://password-manager/passwords");
    for (const [username, password] of Object.entries(entries)) {
      const entry = { url: APP, username, password, note: "", useAccountStore: false };
      await page.evaluate((entry) => chrome.passwordsPrivate.addPassword(entry), entry);
    }
    await page.goto("about:blank");
    return new PasswordManager(profile, folder);
  }

  /** The passwords that it has saved, by their names. */
  saved(): Record<string, string> {
    using logins = new DatabaseSync(`file:${join(this.folder, "Default", "Login Data")}?immutable=1`, { readOnly: true });
    const rows = logins.prepare("SELECT username_value AS name, password_value AS sealed FROM logins").all();
    return Object.fromEntries(rows.map(({ name, sealed }) => [name, decrypt(sealed as Uint8Array)]));
  }
}

function decrypt(sealed: Uint8Array): string {
  const cipher = createDecipheriv("aes-128-cbc", FIXED_KEY, " ".repeat(16));
  return Buffer.concat([cipher.update(sealed.subarray("v10".length)), cipher.final()]).toString();
}
