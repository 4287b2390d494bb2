// Stage: web-rest
/** The real manual, in Chromium, from a folder on the disk. The stage `manual` adds the reference for .NET. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { type Browser, chromium, type Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { DESKTOP, PHONE, violations } from "../../app/test/harness/inspection.js";
import { onLoopback } from "../../sdk/test/harness/chromium.js";
import { typescriptPages } from "../src/api/typescript.js";
import { readRepository, writeFiles } from "../src/disk.js";
import type { Files } from "../src/pages.js";
import { renderSite } from "../src/site.js";

let [folder, files, browser, page] = [] as unknown as [string, Files, Browser, Page];
const complaints: string[] = [];

const visit = (address: string) => page.goto(pathToFileURL(join(folder, address)).href);

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), "custodian-manual-"));
  files = renderSite(readRepository, [await typescriptPages()], "1.0.0");
  writeFiles(folder, files);
  browser = await chromium.launch(onLoopback());
  page = await browser.newPage();
  page.setDefaultTimeout(200_000);
  page.on("request", (request) => request.url().startsWith("file:") || complaints.push(request.url()));
  page.on("console", (message) => message.type() === "error" && complaints.push(message.text()));
  page.on("pageerror", (error) => complaints.push(String(error)));
});

afterAll(async () => {
  await browser.close();
  rmSync(folder, { recursive: true });
  expect(complaints).toEqual([]);
});

test.each([
  ["help/index.html", "I lost my phone", "help/get-back-in.html#i-lost-my-phone"],
  ["index.html", "forgotten secret", "help/get-back-in.html#i-forgot-my-secret"],
  ["index.html", "someone hacked my account", "help/get-back-in.html#my-sign-in-was-stolen"],
  ["index.html", "server won't start", "operators/runbook.html#the-server-wont-start"],
  ["index.html", "hsm:sessions", "reference/settings.html#hsm"],
  ["custody.html", "vault withdraw", "reference/custody.html#custody-vault-withdraw"],
  ["operators/install.html", "how do I restore a node?", "operators/backup.html#restore-a-node"],
  ["apps/account.html", "putBatch", "reference/typescript/vault.html#putbatch"],
])("Search_From %s_For %s_LeadsToTheAnswerAmongTheFirstThree", async (start, question, answer) => {
  await visit(start);
  await page.getByRole("searchbox").fill(question);
  await page.getByRole("searchbox").press("Enter");
  await page.locator("#results mark, #results a").first().waitFor();

  const found = await page.locator("#results a").evaluateAll((links) => links.map((link) => link.getAttribute("href")));
  expect(found.slice(0, 3)).toContain(answer);
});

test("Search_ForMarkupThatNoPageHas_ShowsItAsTextAndSaysSo", async () => {
  await visit("search.html");
  await page.getByRole("searchbox").fill("qqqqzzzz");
  await page.getByText("No page has these words").waitFor();
  await page.getByRole("searchbox").fill("<i>secret</i>");
  await page.reload();

  expect(await page.getByRole("status").innerText()).toContain("“<i>secret</i>”");
});

test("Reference_OfTypeScript_ExplainsEachValueOfAUnionOrAList", () => {
  expect(String(files.get("reference/typescript/account.html"))).toContain("<code>&quot;keyNotKept&quot;</code>: No secret would");
  expect(String(files.get("reference/typescript/new-key.html"))).toContain("<code>&quot;wrongKey&quot;</code>: The key does not");
});

test("Diagrams_OfEveryPage_AreDrawnAndLoadNothing", async () => {
  const diagrams = [...files].filter(([address]) => address.startsWith("diagrams/")).map(([, svg]) => String(svg));
  await visit("concepts.html");

  expect(await page.locator(".diagram img").evaluateAll((all: HTMLImageElement[]) => all.map((one) => one.naturalWidth > 0))).toEqual([
    true,
    true,
    true,
    true,
  ]);
  expect(diagrams.filter((svg) => !svg.includes("<text") || svg.includes("@import"))).toEqual([]);
});

test.each(["index.html", "help/get-back-in.html", "apps/account.html", "performance.html", "reference/settings.html", "search.html"])(
  "Page_%s_FitsAPhoneAndADesktop_AndAxeFindsNothing",
  async (address) => {
    await visit(address);
    for (const [size, colorScheme] of [
      [PHONE, "dark"],
      [DESKTOP, "light"],
    ] as const) {
      await page.setViewportSize(size);
      await page.emulateMedia({ colorScheme });

      expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0);
      expect(await violations(page)).toEqual([]);
    }
  },
);
