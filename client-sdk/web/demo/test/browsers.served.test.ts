// Stage: web-browsers
import { createHash, randomBytes } from "node:crypto";
import { mkdtemp, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { ALL_INK, inkOf, pdfOf } from "../../app/test/harness/pdf.js";
import { SECRET } from "../../sdk/test/harness/person.js";
import { realm } from "../../sdk/test/harness/user.js";
import { startDemo } from "./harness/demo.js";
import { startFirefox } from "./harness/firefox.js";
import { startWebKit } from "./harness/webkit.js";

const PIXEL = Buffer.from("iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAAAAAA6fptVAAAACklEQVR4nGNYBQAArACrZgvkawAAAABJRU5ErkJggg==", "base64");
const PATIENT = { timeout: 200_000, interval: 200 };

const BROWSERS = { Firefox: startFirefox, WebKit: startWebKit };

async function newDevice(name: keyof typeof BROWSERS) {
  const folder = await mkdtemp(join(realm.folder, "browser-"));
  const browser = await BROWSERS[name](folder);
  onTestFinished(() => browser.quit());
  return Object.assign(browser, { folder });
}

const sha256 = (bytes: Buffer) => createHash("sha256").update(bytes).digest().join();

/** Presses "Download". The result reads the file's hash. WebKit would ask where to save the file, so a script takes it from the page. */
async function download(device: Awaited<ReturnType<typeof newDevice>>, name: keyof typeof BROWSERS): Promise<() => Promise<unknown>> {
  if (name === "Firefox") {
    await device.press("Download");
    return async () => sha256(await readFile(join(device.folder, "Downloads/passport.png")));
  }
  await device.evaluate(`void (HTMLAnchorElement.prototype.click = () => {}, URL.createObjectURL = (blob) => {
    blob.arrayBuffer().then((bytes) => crypto.subtle.digest("SHA-256", bytes)).then((hash) => (window.hash = new Uint8Array(hash).join()));
    return "";
  })`);
  await device.press("Download");
  return () => device.evaluate("window.hash");
}

test.each(["Firefox", "WebKit"] as const)(
  "OtherBrowser_NewUser_StoresAPassportAnswersTheBankAndHasAllBackInAFreshProfile: %s",
  async (name) => {
    const demo = await startDemo();
    onTestFinished(async () => void (await demo.interrupt()));
    // So large that it passes through the browser's private file system, and goes up in two pieces.
    const passport = Buffer.concat([PIXEL, randomBytes(9 << 20)]);

    const first = await newDevice(name);
    await writeFile(join(first.folder, "passport.png"), passport);
    await first.visit(demo.app);
    await first.press("Sign in");
    await first.press("Anna Lindqvist");
    await first.press("Recommended");
    await first.fill("New secret", SECRET);
    await first.fill("Type the secret once more", SECRET);
    await first.press("Create my vault");
    await first.press("Not now");
    await first.sees("Your vault is ready");
    await first.addFile(join(first.folder, "passport.png"));
    await first.sees("The file is stored");

    await first.visit(demo.bank);
    await first.press("Begin");
    await first.press("Open my app");
    await first.fill("Your secret", SECRET);
    await first.press("Unlock");
    await first.sees("passport.png");
    await first.fill("Name", "Anna Lindqvist");
    await first.pickDate("Date of birth", "1990-04-17");
    await first.fill("Address", "1 Mill Lane");
    await first.press("Agree and share");
    await first.press(`Continue at ${new URL(demo.bank).host}`);
    await first.sees("Welcome, Anna Lindqvist");

    // The browser may have kept the app's page in memory. WebKit's driver answers no call after Back.
    if (name === "Firefox") {
      await first.evaluate("history.back()");
      await expect.poll(() => first.evaluate("document.body.innerText"), PATIENT).toMatch(/Your answer is shared|Unlock your vault/);
    }

    await demo.custodian("stop", demo.custodians[0]!);
    await demo.custodian("stop", demo.custodians[1]!);
    const fresh = await newDevice(name);
    await fresh.visit(demo.app);
    await fresh.press("Sign in");
    await fresh.press("Anna Lindqvist");
    await fresh.fill("Your secret", SECRET);
    await fresh.press("Unlock");
    await fresh.press("Date of birth");
    await fresh.sees("1990");
    await fresh.press("My items");
    await fresh.press("passport.png");
    await expect.poll(() => fresh.evaluate("document.querySelector('main img')?.naturalWidth"), PATIENT).toBe(1);
    await expect.poll(await download(fresh, name), PATIENT).toBe(sha256(passport));

    await fresh.press("My items");
    await writeFile(join(fresh.folder, "lease.pdf"), pdfOf(3, demo.app));
    await fresh.addFile(join(fresh.folder, "lease.pdf"));
    await fresh.press("lease.pdf");
    await expect.poll(() => fresh.evaluate(inkOf(1)), PATIENT).toEqual(ALL_INK);

    await fresh.press("Shared");
    await fresh.sees("Last read");
    await fresh.press("Stop sharing");
    await fresh.sees("Cancel");
    await fresh.press("Stop sharing");
    await fresh.sees("You share nothing right now");
  },
  1_200_000,
);
