// Stage: web-rest
/** The vault in Chromium: large files in the private file system, several tabs, and a worker. */
import type { BrowserContext, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, expect, test } from "vitest";
import { VaultClient } from "../../src/entries/vault.js";
import { OTHER_ORIGIN, startBrowser } from "../harness/browser.js";
import { APP } from "../harness/servers.js";
import { CHEAP, PATIENT, realm } from "../harness/user.js";
import type { Site } from "../harness/web-project.js";
import { LabUser, serveLab } from "./in-lab.js";

const MIB = 1024 * 1024;

let site: Site;
let browser: BrowserContext;
let page: Page;
let otherTab: Page;

beforeAll(async () => {
  site = await serveLab();
  browser = await startBrowser(site);
  [page, otherTab] = [browser.pages()[0]!, await browser.newPage()];
  await page.goto(APP);
});

afterEach(() => page.evaluate(async () => ((await navigator.storage.getDirectory()) as any).remove({ recursive: true })));

afterAll(async () => {
  await browser?.close();
  await site?.close();
});

const fileNames = () => page.evaluate(async () => (await lab.files()).map(({ name }) => name).sort());

/** A user whose upload of 3 MiB has broken off after the first. */
async function withWaitingUpload(): Promise<LabUser> {
  const user = new LabUser();
  await user.openIn(page);
  const end = await page.evaluate(() => lab.endOf(lab.vault.put(lab.data(3), { name: "private name" }, lab.stopping("uploading", 1))));
  expect(end).toBe("AbortError");
  return user;
}

/** Begins an upload, and leaves it hanging in its first request. */
async function beginHangingUpload(tab: Page): Promise<void> {
  await tab.evaluate(
    () =>
      new Promise((hanging) => {
        Object.assign(lab.options, { fetch: () => new Promise(hanging) });
        void lab.vault.put(lab.data(2), { name: "Scan" });
      }),
  );
}

test("Sdk_WhollyInAWorker_RecoversAndMovesALargeFile", async () => {
  const user = new LabUser();
  const worker = await user.openInWorkerOf(page);
  const tokens = Object.fromEntries(await Promise.all(realm.set.nodes.map(async ({ node_id }) => [node_id, await user.token(node_id)])));

  const result = await worker.evaluate(
    async ({ set, tokens, options }) => {
      const client = new lab.CustodianClient(lab.CustodianSet.parse(set, { trust: "browser" }), {
        ...options,
        token: (node) => tokens[node],
      });
      await client.enroll(Uint8Array.of(1, 2, 3), "four words make sense");
      const { id } = await lab.vault.put(lab.data(3), { name: "Scan" });
      return { key: [...(await client.recover("four words make sense")).privateKey], mib: await lab.check(id) };
    },
    { set: realm.set, tokens, options: { ...PATIENT, stretching: CHEAP } },
  );

  expect([result, await fileNames()]).toEqual([{ key: [1, 2, 3], mib: 3 }, []]);
});

test("Get_FileStreamsWriteWholeBuffersAsInSafari_GivesTheFile", async () => {
  await new LabUser().openIn(page);

  const mib = await page.evaluate(async () => {
    const { write } = FileSystemWritableFileStream.prototype;
    FileSystemWritableFileStream.prototype.write = function (data) {
      return write.call(this, ArrayBuffer.isView(data) ? data.buffer : data);
    };
    return lab.check((await lab.vault.put(lab.data(3), { name: "Scan" })).id);
  });

  expect(mib).toBe(3);
});

test("Get_IntoAFileWithTheBrowsersOwnFetch_WritesAllAndFreesEachPiece", async () => {
  await new LabUser().openIn(page);

  const result = await page.evaluate(async () => {
    const { id } = await lab.vault.put(lab.data(5), { name: "Scan" });
    Object.assign(lab.options, { fetch: undefined });
    const pieces: Uint8Array[] = [];
    const { write } = WritableStreamDefaultWriter.prototype;
    WritableStreamDefaultWriter.prototype.write = function (piece) {
      pieces.push(piece);
      return write.call(this, piece);
    };
    const file = await (await navigator.storage.getDirectory()).getFileHandle("saved", { create: true });
    await lab.vault.get(id, { into: await file.createWritable() });
    const isWhole = (await (await file.getFile()).text()) === (await lab.data(5).text());
    return { isWhole, lengths: [...new Set(pieces.map(({ length }) => length))] };
  });

  expect(result).toEqual({ isWhole: true, lengths: [0] });
});

test("Open_FromAnOriginThatIsNotListed_GetsNothing", async () => {
  const user = new LabUser();

  await expect(user.openIn(otherTab, OTHER_ORIGIN)).rejects.toThrow("the vault failed");

  expect(await VaultClient.describe(user.vaultOptions())).toMatchObject({ hasAccount: false });
});

test("Resume_AfterAReloadInTwoTabsAtOnce_SendsTheRestOfTheSameCiphertextOnce", async () => {
  const user = await withWaitingUpload();
  const stored = await page.evaluate(async () => Promise.all((await lab.files()).map(async (file) => (await file.getFile()).text())));
  const tabs = [await user.openIn(page), await user.openIn(otherTab)];
  const [waiting] = await page.evaluate(() => lab.vault.listWaitingUploads());

  const [one, other] = await Promise.all(tabs.map((tab) => tab.evaluate((upload) => lab.vault.resume(upload), waiting!)));

  const sent = await Promise.all(tabs.map((tab) => tab.evaluate(() => lab.uploaded)));
  expect(stored.map((text) => text.includes("private"))).toEqual([false, false]);
  expect(waiting).toMatchObject({ card: { name: "private name" }, size: 3 * MIB, state: "newAttribute" });
  expect([one!.version, other]).toEqual([1, one]);
  expect(Math.min(...sent)).toBe(0);
  expect(Math.max(...sent)).toBeLessThan(2.1 * MIB);
  expect([await page.evaluate((id) => lab.check(id), one!.id), await fileNames()]).toEqual([3, []]);
});

test("ListWaitingUploads_AnotherTabIsSending_ShowsItOnlyWhenThatTabHasEnded", async () => {
  const user = new LabUser();
  await user.openIn(page);
  await beginHangingUpload(await user.openIn(otherTab));
  const list = () => page.evaluate(() => lab.vault.listWaitingUploads());
  expect([await list(), await fileNames()]).toEqual([[], ["ciphertext", "note"]]);

  await otherTab.goto(APP);

  await expect.poll(list, { timeout: PATIENT.patienceMs }).toHaveLength(1);
  const [upload] = await list();
  const drop = () => page.evaluate((upload) => lab.vault.dropUpload(upload), upload!);
  expect([await drop(), await drop(), await fileNames()]).toEqual([true, false, []]);
});

test("ListWaitingUploads_TabEndedWhileItEncrypted_DeletesItsFile", async () => {
  const user = new LabUser();
  await user.openIn(page);
  await (
    await user.openIn(otherTab)
  ).evaluate(
    () =>
      new Promise((hanging) => {
        const progress = () => Object.assign(crypto.subtle, { encrypt: () => new Promise(hanging) });
        void lab.vault.put(lab.data(2), { name: "Scan" }, { progress });
      }),
  );
  const listAndLook = async () => [await page.evaluate(() => lab.vault.listWaitingUploads()), await fileNames()];
  expect(await listAndLook()).toEqual([[], expect.arrayContaining(["ciphertext"])]);

  await otherTab.goto(APP);

  await expect.poll(listAndLook, { timeout: PATIENT.patienceMs }).toEqual([[], []]);
});

test("Resume_UserHasStoredAnotherVersionSince_StoresItOnlyIfSheKnows", async () => {
  await new LabUser().openIn(page);

  const steps = await page.evaluate(async () => {
    const [{ vault }, card] = [lab, { name: "Scan" }];
    const { id } = await vault.put("first", card);
    await lab.endOf(vault.putVersion(id, lab.data(2), card, lab.stopping("uploading", 0)));
    const [before] = await vault.listWaitingUploads();
    await vault.putVersion(id, "second", card);
    await vault.replaceKeys();
    const refusal = await lab.endOf(vault.resume(before!));
    const [after] = await vault.listWaitingUploads();
    const item = await vault.resume({ ...after!, card: { name: "Older scan" } });
    return [before!.state, refusal, after!.state, item.version, item.card.name];
  });

  expect(steps).toEqual(["nextVersion", "outdated other", "superseded", 3, "Older scan"]);
});

test("Resume_FileIsDamaged_RefusesAndDeletesIt", async () => {
  await withWaitingUpload();

  const end = await page.evaluate(async () => {
    const file = await (await lab.files()).find(({ name }) => name === "ciphertext")!.createWritable({ keepExistingData: true });
    await file.write("damage");
    await file.close();
    return lab.endOf(lab.vault.resume((await lab.vault.listWaitingUploads())[0]!));
  });

  expect([end, await fileNames()]).toEqual(["refused other", []]);
});

test("DeleteAccount_AnUploadWaits_DeletesItToo", async () => {
  await withWaitingUpload();

  await page.evaluate(() => lab.vault.deleteAccount());

  expect(await fileNames()).toEqual([]);
});

test("Put_BrowserHasNoRoom_SaysSoAndLeavesNothing", async () => {
  await new LabUser().openIn(page);
  const tools = await browser.newCDPSession(page);
  await tools.send("Storage.overrideQuotaForOrigin", { origin: APP, quotaSize: 2 * MIB });

  const end = await page.evaluate(() => lab.endOf(lab.vault.put(lab.data(3), { name: "Scan" })));

  await tools.send("Storage.overrideQuotaForOrigin", { origin: APP });
  expect([end, await fileNames()]).toEqual(["tooLarge deviceFull", []]);
});

test("IndexedDbVaultStore_ASlowTabSavesAnOlderState_KeepsTheNewerOne", async () => {
  const user = new LabUser();
  await user.openIn(page);

  const seen = await page.evaluate(
    async (root) => {
      const store = new lab.IndexedDbVaultStore(crypto.randomUUID());
      const late: (() => Promise<void>)[] = [];
      const slow = {
        load: () => store.load(),
        save: (...given: Parameters<typeof store.save>) => void late.push(() => store.save(...given)),
      };
      await lab.VaultClient.open(Uint8Array.from(root), { ...lab.options, store: slow });
      await (await lab.VaultClient.open(Uint8Array.from(root), { ...lab.options, store })).put("text", { name: "Note" });
      const newer = await store.load();
      await late[0]!();
      const isKept = (await store.load()) === newer;
      // After a restored backup, a client that has seen the newer state goes back on purpose.
      await store.save("restored", { counter: 1, replaces: newer });
      return [isKept, await store.load()];
    },
    [...user.root],
  );

  expect(seen).toEqual([true, "restored"]);
});
