/** Features of the engine at a real vault, without a browser. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { VaultClient } from "../../sdk/src/entries/vault.js";
import { VAULT } from "../../sdk/test/harness/line.js";
import { safariFile } from "../../sdk/test/harness/safari.js";
import { realm } from "../../sdk/test/harness/user.js";
import { namesIn, opened, textOf } from "../../sdk/test/vault/opened.js";
import { friends, tomorrow, WORDS } from "../../sdk/test/vault/people.js";
import type { TransferList } from "../src/bridge/topics.js";
import { Transfers } from "../src/engine/items/transfers.js";
import { Export } from "../src/engine/protection/export.js";
import { Requests } from "../src/engine/sharing/requests.js";
import { Shares } from "../src/engine/sharing/shares.js";
import { unzip } from "./harness/zip.js";

const LARGE = "0123456789".repeat(120_000);

beforeEach(() => void vi.stubGlobal("navigator", { onLine: true }));
afterEach(() => void vi.unstubAllGlobals());

function sessionOf(vault: VaultClient, publish?: unknown): never {
  const run = (work: (vault: VaultClient) => unknown) => work(vault);
  return { vault, change: run, account: { busy: run, publish } } as never;
}

test("Export_IntoAFileOfSafari_IsASoundZip", async () => {
  const [{ vault, user }, file] = [await opened(), safariFile()];
  const path = join(realm.folder, `${user.subject}.zip`);
  await Promise.all([vault.put("a", { name: "A" }), vault.put(LARGE, { name: "B" })]);

  await new Export(sessionOf(vault)).toFile({ createWritable: async () => file.stream } as never, () => undefined);

  await writeFile(path, file.bytes());
  expect(await unzip(path)).toMatchObject({ "attributes/A v1": "a", "attributes/B v1": LARGE });
});

test.each([
  ["file", new File(["the scan"], "scan.pdf")],
  ["fact", "the scan"],
])("StoreForARequest_AgainAfterALostAnswer_StoresItOnce: %s", async (_, given) => {
  const { vault, line } = await opened();
  const requests = new Requests(sessionOf(vault));
  line.cut([VAULT], "Open");
  await expect(requests.store(given, "Passport")).rejects.toMatchObject({ mayHaveChanged: true });
  line.repair();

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

test("Transfers_AfterTwentyTriesInATunnel_GoOnByThemselvesWithinAMinute", async () => {
  const { vault, line } = await opened();
  const pauses: number[] = [];
  let onStored = () => {};
  const stored = new Promise<void>((resolve) => (onStored = resolve));
  const publish = (_: string, list: TransferList) => list.stored > 0 && onStored();
  const transfers = new Transfers(sessionOf(vault, publish));
  const { setTimeout: usual } = globalThis;
  vi.stubGlobal("setTimeout", (goOn: (...rest: unknown[]) => void, ms: number, ...rest: unknown[]) => {
    const isHeld = String(goOn).includes("#goOn");
    if (isHeld && pauses.push(ms) === 20) {
      line.repair();
    }
    return usual(goOn, isHeld ? 0 : ms, ...rest);
  });
  line.cut([VAULT]);

  await transfers.add([{ file: new File(["Dear"], "letter.txt"), folders: [] }], "");
  await stored;

  expect([namesIn(vault), pauses.length, Math.max(...pauses)]).toEqual([["letter.txt"], 20, 60_000]);
});
