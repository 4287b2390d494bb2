// Stage: web-rest
/** The program of docs/apps/new-key.md, on the packed package, in Chromium, with real servers and a real provider. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { startBrowser } from "../harness/browser.js";
import { NEW_SECRET, Owner } from "../harness/owner.js";
import { SECRET } from "../harness/person.js";
import { APP, run } from "../harness/servers.js";
import { realm } from "../harness/user.js";
import { blockOfPage, makeProject, MODULES, serveBuilt } from "../harness/web-project.js";

/** The page's program expects a user who has signed in. */
const LOG_IN = `
if (tokens.isAnswer(location.href)) await tokens.finishLogIn(location.href);
else await new Promise(() => tokens.beginLogIn().then((address) => location.assign(address)));
const account =`;

test("NewKeyProgram_OfThePage_CompilesAndReplacesAStolenKey", async () => {
  // The walk asks the user to save only a key that no client has made.
  const owner = await Owner.at("custodians", crypto.getRandomValues(new Uint8Array(32)));
  const program = (await blockOfPage("ts", "new-key.md", 2)).replace("\nconst account =", LOG_IN);
  const project = await makeProject({
    // The provider of the tests has no certificate.
    "src/main.ts": program.replace("parse(login)", "parse(login, { allowPlainLoopback: true })"),
    "src/custodians.json": JSON.stringify({ ...realm.set, nodes: realm.set.nodes.map((node) => ({ ...node, ca_file: undefined })) }),
    "src/login.json": JSON.stringify({ issuer: realm.provider, client_id: "web", bound: true }),
    "src/vault.json": JSON.stringify({ ...realm.vault, ca_file: undefined }),
  });
  const options = "--noEmit --strict --target es2022 --module esnext --moduleResolution bundler --skipLibCheck".split(" ");
  await run(join(MODULES, ".bin/tsc"), [...options, "src/main.ts"], { cwd: project });
  const site = await serveBuilt(project);
  const profile = await startBrowser(site);
  onTestFinished(() => profile.close().then(() => site.close()));
  const page = profile.pages()[0]!;
  page.on("dialog", (dialog) => void dialog.accept(dialog.message().includes("new") ? NEW_SECRET : SECRET));
  const saving = page.waitForEvent("download");

  await page.goto(APP, { waitUntil: "commit" });
  await page.locator("[name=login]").fill(owner.person.name);
  await page.locator("[name=password]").fill("any");
  await page.getByRole("button", { name: "Sign-in" }).click();
  await page.getByRole("button", { name: "Continue" }).click({ noWaitAfter: true });
  await page.getByText("Your new key opens 1 items").waitFor();

  expect(new Uint8Array(await readFile(await (await saving).path()))).toEqual(owner.root);
  await owner.expectSafe(NEW_SECRET);
});
