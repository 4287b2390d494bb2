import { randomBytes } from "node:crypto";
import { mkdtemp, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { SECRET } from "../../app/test/harness/person.js";
import { realm } from "../../sdk/test/harness/user.js";
import { startDemo } from "./harness/demo.js";
import { startFirefox } from "./harness/firefox.js";

const PIXEL = Buffer.from("iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAAAAAA6fptVAAAACklEQVR4nGNYBQAArACrZgvkawAAAABJRU5ErkJggg==", "base64");
const PATIENT = { timeout: 200_000, interval: 200 };

async function newDevice() {
  const folder = await mkdtemp(join(realm.folder, "firefox-"));
  const firefox = await startFirefox(folder);
  onTestFinished(() => firefox.quit());
  return Object.assign(firefox, { folder });
}

test("Firefox_NewUser_StoresAPassportAnswersTheBankAndHasAllBackInAFreshProfile", async () => {
  const demo = await startDemo();
  onTestFinished(async () => void (await demo.interrupt()));
  // So large that it passes through the browser's private file system, and goes up in two pieces.
  const passport = Buffer.concat([PIXEL, randomBytes(9 << 20)]);

  const first = await newDevice();
  await writeFile(join(first.folder, "passport.png"), passport);
  await first.visit(demo.app);
  await first.press("Sign in");
  await first.press("Anna Lindqvist");
  await first.press("Custodians keep my key");
  await first.fill("New secret", SECRET);
  await first.press("Continue");
  await first.fill("Type the secret once more", SECRET);
  await first.press("Create my vault");
  await first.sees("Your vault is ready");
  await first.chooseFile(join(first.folder, "passport.png"));
  await first.sees("The file is stored");

  await first.visit(demo.bank);
  await first.press("Begin");
  await first.press("Open my app");
  await first.fill("Your secret", SECRET);
  await first.press("Unlock");
  await first.sees("passport.png");
  await first.fill("Name", "Anna Lindqvist");
  await first.fill("Date of birth", "1990-04-17");
  await first.press("Agree and share");
  await first.sees("Welcome, Anna Lindqvist");

  // Firefox may have kept the app's page in memory.
  await first.evaluate("history.back()");
  await expect.poll(() => first.evaluate("document.body.innerText"), PATIENT).toMatch(/Your answer is shared|Unlock your vault/);

  await demo.custodian("stop", demo.custodians[0]!);
  await demo.custodian("stop", demo.custodians[1]!);
  const fresh = await newDevice();
  await fresh.visit(demo.app);
  await fresh.press("Sign in");
  await fresh.press("Anna Lindqvist");
  await fresh.fill("Your secret", SECRET);
  await fresh.press("Unlock");
  await fresh.press("Date of birth");
  await fresh.sees("1990");
  await fresh.press("My things");
  await fresh.press("passport.png");
  await expect.poll(() => fresh.evaluate("document.querySelector('main img')?.naturalWidth"), PATIENT).toBe(1);
  await fresh.press("Download");
  await expect.poll(async () => passport.equals(await readFile(join(fresh.folder, "passport.png"))), PATIENT).toBe(true);

  await fresh.press("Shared");
  await fresh.sees("Last read");
  await fresh.press("Stop sharing");
  await fresh.press("Stop sharing");
  await fresh.sees("You share nothing right now");
}, 1_200_000);
