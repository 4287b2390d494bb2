// Stage: web-demo
/** The first program of docs/apps/browser.md, unchanged, with the files that the demo prints. */
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { OTHER_ORIGIN, startBrowser } from "../../sdk/test/harness/browser.js";
import { SECRET } from "../../sdk/test/harness/person.js";
import { APP } from "../../sdk/test/harness/servers.js";
import { blockOfPage, makeProject, serveSources } from "../../sdk/test/harness/web-project.js";
import { type RunningDemo, startDemo } from "./harness/demo.js";

let demo: RunningDemo;
let files: Record<string, string>;

beforeAll(async () => {
  demo = await startDemo({}, "--origin", `${APP}/`);
  await vi.waitUntil(() => demo.output.includes("Ctrl-C ends the demo"), { timeout: 200_000 });
  files = Object.fromEntries([...demo.output.matchAll(/^ {2}(\w+\.json)\n(.*)$/gm)].map(([, name, text]) => [`src/${name}`, text!]));
});

afterAll(() => demo?.interrupt());

async function visitOnNewDevice(browser: Browser): Promise<string> {
  const page = await browser.newPage();
  page.setDefaultTimeout(0);
  page.on("dialog", (dialog) => void dialog.accept(SECRET));
  await page.goto(APP, { waitUntil: "commit" });
  const [account, result] = [page.getByRole("button", { name: "Anna Lindqvist" }), page.getByText(/Your key|Wrong secret|Error/)];
  await account.or(result).waitFor();
  if (await account.isVisible()) {
    await account.click({ noWaitAfter: true });
  }
  return result.innerText();
}

test("FirstProgram_AtTheOriginThatTheDemoAdmits_EnrolsAndRecovers", async () => {
  const site = await serveSources(await makeProject({ ...files, "src/main.ts": await blockOfPage("ts") }));
  onTestFinished(() => site.close());
  const profile = await startBrowser(site);
  onTestFinished(() => profile.close());

  expect(await visitOnNewDevice(profile.browser()!)).toContain("Your key is kept");
  expect(await visitOnNewDevice(profile.browser()!)).toBe("Your key is back. Items: 1. Warnings: none");
});

test("Demo_WithADevelopersOrigin_AdmitsItAndTheAppAndNoOther", async () => {
  const [vault, { nodes }] = [JSON.parse(files["src/vault.json"]!), JSON.parse(files["src/custodians.json"]!)];
  const calls = [`${vault.address}/custodian.vault.v1.Vault/Describe`, `${nodes[0].address}/custodian.v1.Custody/Describe`];

  for (const call of calls) {
    const admitted = [APP, demo.app, OTHER_ORIGIN].map(async (origin) => {
      const answer = await fetch(call, { method: "OPTIONS", headers: { origin, "access-control-request-method": "POST" } });
      return answer.headers.get("access-control-allow-origin");
    });
    expect(await Promise.all(admitted)).toEqual([APP, demo.app, null]);
  }
});

test.each(["localhost:5173", "http://localhost:5173/app", "http://localhost:70000", "http://app.example:5173", ""])(
  "Demo_OriginThatIsNoPortOfThisMachine_IsRefused %s",
  async (origin) => {
    await expect(startDemo({}, "--origin", origin)).rejects.toThrow(/status 1:.*--origin must be/s);
  },
);
