/** Features of the engine at a real vault, without a browser. */
import { mkdtemp, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { VaultClient } from "../../sdk/src/vault/index.js";
import { type Line, VAULT } from "../../sdk/test/harness/line.js";
import { safariFile } from "../../sdk/test/harness/safari.js";
import { realm } from "../../sdk/test/harness/user.js";
import { namesIn, opened, textOf } from "../../sdk/test/vault/opened.js";
import { friends, tomorrow, WORDS } from "../../sdk/test/vault/people.js";
import { Export } from "../src/engine/protection/export.js";
import { Requests } from "../src/engine/sharing/requests.js";
import { Shares } from "../src/engine/sharing/shares.js";
import { unzip } from "./harness/zip.js";

const FOLDERS = { things: "Things", earlier: "Earlier" };
const LARGE = "0123456789".repeat(120_000);

beforeEach(() => void vi.stubGlobal("navigator", { onLine: true }));
afterEach(() => void vi.unstubAllGlobals());

function sessionOf(vault: VaultClient): never {
  const run = (work: (vault: VaultClient) => unknown) => work(vault);
  return { vault, change: run, account: { busy: run } } as never;
}

async function withThreeThings() {
  const person = await opened();
  const things = await Promise.all([
    person.vault.put("a", { name: "A" }),
    person.vault.put(LARGE, { name: "B" }),
    person.vault.put("c", { name: "C" }),
  ]);
  return { ...person, things };
}

/** Exports into a file of Safari, and waits four times for a vault that does not answer. */
async function exported(vault: VaultClient) {
  const [file, path] = [safariFile(), join(await mkdtemp(join(realm.folder, "export-")), "vault.zip")];
  const handle = { createWritable: async () => file.stream } as never;
  const missing = await new Export(sessionOf(vault), [0, 0, 0, 0]).toFile(handle, FOLDERS, () => undefined);
  await writeFile(path, file.bytes());
  const { "contents.json": list, ...files } = await unzip(path);
  return { files, list: JSON.parse(list!), missing: missing.map(({ item, problem }) => `${item.card.name} ${problem.kind}`) };
}

/** From the second Read on, so many calls fail. */
function dropCalls(line: Line, count: number): void {
  line.on([VAULT], undefined, ({ method }, send) => {
    const isDown = line.sent("Read").length > 0 && count-- > 0;
    return isDown ? Promise.reject(new TypeError(`no network for ${method}`)) : send();
  });
}

test("Export_OneThingIsDamagedAndOneIsDeletedMeanwhile_HasTheRestAndNamesThem", async () => {
  const { vault, line, otherDevice, things } = await withThreeThings();
  const other = await otherDevice();
  line.lieInStream([VAULT], "Read", async (messages) => {
    if (line.sent("Read").length === 1) {
      messages.at(-1).part.value[50] ^= 1;
    } else if (other.list().length === 3) {
      await other.remove(things[2].id);
    }
  });

  const { files, list, missing } = await exported(vault);

  expect(files).toEqual({ "Things/B.txt": LARGE });
  expect(missing).toEqual(["A vault.untrustworthy", "C vault.notFound"]);
  expect(list).toMatchObject({ things: [{ name: "B" }], missing: [{ name: "A", reason: expect.any(String) }, { name: "C" }] });
});

test("Export_NetworkIsAwayForAWhile_HasEverything", async () => {
  const { vault, line } = await withThreeThings();
  dropCalls(line, 10);

  expect(await exported(vault)).toMatchObject({ missing: [], files: { "Things/A.txt": "a", "Things/B.txt": LARGE, "Things/C.txt": "c" } });
});

test("Export_NetworkStaysAway_Fails", async () => {
  const { vault, line } = await withThreeThings();
  dropCalls(line, Infinity);

  await expect(exported(vault)).rejects.toMatchObject({ failure: "unavailable" });
});

test.each([
  ["file", new File(["the scan"], "scan.pdf")],
  ["fact", "the scan"],
])("StoreForARequest_AgainAfterALostAnswer_StoresItOnce: %s", async (_, given) => {
  const { vault, line } = await opened();
  const requests = new Requests(sessionOf(vault));
  line.cut([VAULT], "Open");
  await expect(requests.store(given, "Passport")).rejects.toMatchObject({ mayHaveChanged: true });
  line.mend();

  const { id } = await requests.store(given, "Passport");

  expect([namesIn(vault), await textOf(vault, id)]).toEqual([["Passport"], "the scan"]);
});

test("OpenReceived_LargeFile_ComesOnlyOnRequestIntoAFileAndCanBeCancelled", async () => {
  const { anna, ben, toBen } = await friends();
  await anna.vault.shares.share(await anna.vault.put(LARGE, { name: "Scan" }), toBen, WORDS, tomorrow());
  const [shares, file] = [new Shares(sessionOf(ben.vault)), safariFile()];
  const item = (await ben.vault.shares.sharedWithMe())[0]!;

  expect(await shares.open(item, LARGE.length - 1)).toEqual({ card: { name: "Scan", type: "text/plain" }, size: LARGE.length });
  await expect(shares.download(item, undefined, () => shares.cancelReading())).rejects.toMatchObject({ name: "AbortError" });
  const rest = await shares.download(item, { createWritable: async () => file.stream } as never, () => undefined);

  expect([rest.size, String(file.bytes()) === LARGE]).toEqual([0, true]);
});
