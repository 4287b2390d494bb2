// Stage: web-rest
import { expect, test } from "vitest";
import { Person } from "../../sdk/test/harness/person.js";
import { APP } from "../../sdk/test/harness/servers.js";
import { tomorrow, WORDS } from "../../sdk/test/vault/people.js";
import { headersOf } from "../src/settings/headers.js";
import { useApp } from "./harness/app.js";
import { ALL_INK, inkOf, pdfOf, WITH_PASSWORD } from "./harness/pdf.js";
import type { Tab } from "./harness/tab.js";
import { eventually, fromMenu, open } from "./harness/items.js";

const app = useApp();

const NAMED_BY_FILE = `${APP}/named-by-the-file`;

test("Pdf_WithScansAScriptALinkAndAForm_GivesOnlyPixelsFromAFrameWithoutOriginOrNetwork", async () => {
  const person = new Person();
  const [vault, ben] = await Promise.all([person.settleIn(), new Person("ben").settleIn()]);
  const lease = pdfOf(300, NAMED_BY_FILE);
  await vault.put(lease, { name: "Lease", type: "application/pdf" });
  await vault.put(pdfOf(1, NAMED_BY_FILE, WITH_PASSWORD), { name: "Payslip", type: "application/pdf" });
  await vault.put(lease.subarray(0, 100), { name: "torn.PDF" });
  await vault.contacts.add("Ben", await ben.contacts.invitation());
  const reader = await ben.contacts.add("Anna", await vault.contacts.invitation());
  await ben.shares.share(await ben.put(lease, { name: "Copy", file: "copy.pdf" }), reader, WORDS, tomorrow());
  const tab = await (await app.newDevice()).enter(person);
  const { page } = tab;
  const happened: string[] = [];
  page.on("dialog", () => happened.push("dialog")).on("popup", () => happened.push("popup"));
  await tab.sees("Lease");
  expect([...app.served.keys()].filter((path) => /sandbox|pdf/.test(path))).toEqual([]);

  await open(tab, "Lease");
  await eventually(() => page.evaluate(inkOf(1))).toEqual(ALL_INK);
  await tab.sees("300 pages");
  expect(await page.getByRole("group", { name: "Page 1", exact: true }).textContent()).toBe("Lease");
  expect(await page.locator("canvas").count()).toBeLessThan(5);
  await page.locator("canvas").first().click();
  expect(await page.getByRole("document", { name: "Lease" }).locator("a, input, form").count()).toBe(0);
  await tab.inspect("item-pdf");

  const widthOfPage = () =>
    page
      .locator("canvas")
      .first()
      .evaluate((canvas: HTMLCanvasElement) => canvas.clientWidth);
  const fitting = await widthOfPage();
  await tab.press("Zoom in");
  expect(await widthOfPage()).toBeGreaterThan(1.4 * fitting);
  await page.getByRole("group", { name: "Page 300" }).scrollIntoViewIfNeeded();
  await eventually(() => page.evaluate(inkOf(300))).toEqual(ALL_INK);
  expect(await page.evaluate(inkOf(1))).toBe(false);

  const reachable = await page.frames()[1]!.evaluate(async () => {
    const tries = {
      page: () => parent.document,
      storage: () => localStorage,
      database: () => indexedDB.open("x"),
      cookie: () => document.cookie,
    };
    return Object.entries(tries).flatMap(([name, reach]) => {
      try {
        return (reach(), name);
      } catch {
        return [];
      }
    });
  });
  expect(reachable).toEqual([]);
  expect(await page.frames()[1]!.evaluate((address) => fetch(address, { mode: "no-cors" }).then(Boolean, () => false), NAMED_BY_FILE)).toBe(
    false,
  );
  await eventually(() => app.complaints.join()).toContain(NAMED_BY_FILE);
  await page.goBack();
  await eventually(() => page.frames().length).toBe(1);
  expect(app.complaints.splice(0).filter((complaint) => !complaint.includes(NAMED_BY_FILE))).toEqual([]);

  await open(tab, "Payslip");
  await tab.sees("This PDF has a password of its own");
  await tab.inspect("item-pdf-password");
  await page.goBack();
  await open(tab, "torn.PDF");
  await tab.sees("It may be damaged");

  await tab.visit("#/shared/with-me");
  await tab.press("Open");
  await eventually(() => page.evaluate(inkOf(1))).toEqual(ALL_INK);
  await tab.inspect("received-pdf");
  expect([happened, app.served.has(new URL(NAMED_BY_FILE).pathname)]).toEqual([[], false]);
});

/** Runs this code before each script that the frame for PDFs or its worker loads. */
async function beforePdfScripts({ page }: Tab, code: string): Promise<void> {
  await page.context().addInitScript((code) => {
    if (location.pathname.endsWith("/pdf.html")) {
      globalThis.Blob = class extends Blob {
        constructor(parts: BlobPart[], options?: BlobPropertyBag) {
          super(options?.type === "text/javascript" ? [code, ...parts] : parts, options);
        }
      };
    }
  }, code);
}

/** What JavaScript and the web have gained since Safari 16.4, as far as pdf.js could call it. */
const AS_SAFARI_16 = `globalThis.isOld ??= [
  [Promise, "withResolvers try"], [ArrayBuffer.prototype, "transfer transferToFixedLength detached"], [Object, "groupBy"],
  [Map, "groupBy"], [Map.prototype, "getOrInsert getOrInsertComputed"], [WeakMap.prototype, "getOrInsert getOrInsertComputed"],
  [Set.prototype, "union intersection difference symmetricDifference isSubsetOf isSupersetOf isDisjointFrom"],
  [Iterator.prototype, "map filter take drop flatMap reduce toArray forEach some every find"], [Math, "sumPrecise f16round"],
  [Uint8Array, "fromBase64 fromHex"], [Uint8Array.prototype, "toBase64 toHex setFromBase64 setFromHex"], [RegExp, "escape"],
  [URL, "parse canParse"], [AbortSignal, "any"], [Response.prototype, "bytes"], [Blob.prototype, "bytes"],
  [ReadableStream.prototype, "values"], [globalThis, "Iterator Float16Array ImageDecoder"],
].map(([owner, names]) => names.split(" ").map((name) => delete owner[name]));
delete ReadableStream.prototype[Symbol.asyncIterator];`;

test("Pdf_WithOnlyTheFunctionsOfSafari16_ShowsItsScansAndItsText", async () => {
  const person = new Person();
  await (await person.settleIn()).put(pdfOf(1, NAMED_BY_FILE), { name: "Lease", type: "application/pdf" });
  const tab = await app.newDevice();
  await beforePdfScripts(tab, AS_SAFARI_16);

  await open(await tab.enter(person), "Lease");

  await eventually(() => tab.page.evaluate(inkOf(1))).toEqual(ALL_INK);
  expect(await tab.page.getByRole("group", { name: "Page 1" }).textContent()).toBe("Lease");
  expect(await tab.page.frames()[1]!.evaluate("'groupBy' in Map")).toBe(false);
});

test.each([
  ["the library", "if (globalThis.document && globalThis.hasBegun) throw new Error('unfit'); globalThis.hasBegun = true;"],
  ["the worker", "if (!globalThis.document) throw new Error('unfit');"],
  ["the worker's parser", "if (!globalThis.document) URL.createObjectURL = () => 'blob:unfit';"],
])("Pdf_WhoseViewerFailsToLoad_SaysSoWithoutWaiting: %s", async (_, fault) => {
  const person = new Person();
  await (await person.settleIn()).put(pdfOf(1, NAMED_BY_FILE), { name: "Lease", type: "application/pdf" });
  const tab = await app.newDevice();
  await beforePdfScripts(tab, fault);
  await tab.enter(person);
  await tab.sees("Lease");
  // No time-out can end the wait.
  await tab.page.clock.install();
  await tab.page.clock.pauseAt(Date.now() + 60_000);

  await open(tab, "Lease");

  await tab.sees("The viewer for PDFs could not be loaded");
  expect(app.complaints.splice(0).filter((complaint) => !complaint.includes("unfit"))).toEqual([]);
});

test("Pdf_AtASiteWithTheFormerHeaders_IsOnlyDownloadedAndItsPageRunsNoCode", async () => {
  const person = new Person();
  await (await person.settleIn()).put(pdfOf(1, NAMED_BY_FILE), { name: "Lease", file: "lease.pdf" });
  const tab = await app.newDevice();
  const { page } = tab;
  app.headersOf = (path, settings) => {
    const policy = headersOf(path === "/pdf.html" ? "/" : path, settings)["Content-Security-Policy"]!;
    return { "Content-Security-Policy": policy.replace(/ (frame|manifest)-src 'self';/g, "") };
  };

  await open(await tab.enter(person), "Lease");
  await tab.sees("The viewer for PDFs could not be loaded");
  const [download] = await Promise.all([page.waitForEvent("download"), tab.press("Download")]);
  expect(download.suggestedFilename()).toBe("Lease.pdf");
  expect(app.complaints.splice(0).filter((complaint) => !/(frame|manifest)-src/.test(complaint))).toEqual([]);

  app.headersOf = () => ({});
  await page.goto(`${APP}/pdf.html`);
  const hasTakenCode = `new Promise((done) => (addEventListener("message", () => done(onmessage === null)), postMessage([])))`;
  expect(await page.evaluate(hasTakenCode)).toBe(false);
});

test("Phone_APhotoAndAFact_AreTakenAndCopiedWhileTheToastCoversNothing", async () => {
  const person = new Person();
  await (await person.settleIn()).put("12 345", { name: "Tax number", type: "text/plain" });
  const tab = await app.newDevice({ hasTouch: true, isMobile: true, permissions: ["clipboard-read", "clipboard-write"] });
  const { page } = await tab.enter(person);

  const [camera] = await Promise.all([page.waitForEvent("filechooser"), fromMenu(tab, "Take a photo")]);
  expect(await camera.element().getAttribute("capture")).toBe("environment");
  await camera.setFiles({ name: "image.heic", mimeType: "image/heic", buffer: Buffer.from("photo") });
  await tab.sees("The file is stored");
  await tab.inspect("items-phone");
  await page.getByRole("link", { name: /^Photo \d{4}-\d\d-\d\d/ }).click();
  await tab.sees("HEIC files cannot be shown here");
  await page.goBack();

  await open(tab, "Tax number");
  // The test's clock cannot cancel the real timer of the former toast, which would then remove the next one.
  await page.locator(".toast p").waitFor({ state: "detached" });
  await page.clock.install();
  await page.clock.pauseAt(Date.now() + 60_000);
  await tab.press("Copy");
  await tab.sees("Copied");
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe("12 345");
  for (const viewport of [
    { width: 1280, height: 800 },
    { width: 1280, height: 500 },
    { width: 320, height: 640 },
  ]) {
    await page.setViewportSize(viewport);
    await eventually(() => page.evaluate(coveredByToast)).toEqual([]);
  }
});

/** The controls that the toast hides at the page's end, where no scrolling could free them. */
function coveredByToast(): string[] {
  scrollTo(0, document.body.scrollHeight);
  const toast = document.querySelector(".toast p")!.getBoundingClientRect();
  return [...document.querySelectorAll("a, button, select")].flatMap((control) => {
    const { left, right, top, bottom } = control.getBoundingClientRect();
    return left < toast.right && right > toast.left && top < toast.bottom - 1 && bottom > toast.top + 1 ? control.textContent : [];
  });
}
