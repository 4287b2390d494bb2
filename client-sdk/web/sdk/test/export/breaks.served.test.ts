// Stage: web-rest
import { setTrailerStatus } from "@connectrpc/connect/protocol-grpc-web";
import { expect, test } from "vitest";
import { VaultExport, VaultImport } from "../../src/entries/export.js";
import { VaultFolders } from "../../src/entries/folders.js";
import { type Line, VAULT } from "../harness/line.js";
import { refusal } from "../harness/scripted-notices.js";
import { opened } from "../vault/opened.js";
import { friends } from "../vault/people.js";
import { exported, exportOf, filesOf, furnish, viewOf } from "./files.js";

const LARGE = "0123456789".repeat(120_000);
const QUICK = { pausesMs: [0, 0, 0, 0] };
const TWO = exportOf([{ text: "a", folder: "A" }, { text: "b" }], { folders: ["A"] });

async function withThreeItems() {
  const person = await opened();
  const put = (text: string, name: string) => person.vault.put(text, { name });
  return { ...person, items: await Promise.all([put("a", "A"), put(LARGE, "B"), put("c", "C")]) };
}

/** From the second Read on, so many calls fail. */
function dropCalls(line: Line, count: number): void {
  line.on([VAULT], undefined, ({ method }, send) => {
    const isDown = line.sent("Read").length > 0 && count-- > 0;
    return isDown ? Promise.reject(new TypeError(`no network for ${method}`)) : send();
  });
}

test("Export_OneItemIsDamagedAndOneIsDeletedMeanwhile_HasTheRestAndNamesThem", async () => {
  const { vault, line, otherDevice, items } = await withThreeItems();
  const other = await otherDevice();
  line.lieInStream([VAULT], "Read", async (messages) => {
    if (line.sent("Read").length === 1) {
      messages.at(-1).part.value[50] ^= 1;
    } else if (other.list().length === 3) {
      await other.remove(items[2].id);
    }
  });

  const { files, list, missing } = await exported(vault, QUICK);

  expect(list).toMatchObject({ items: [{ name: "B" }], missing: [{ what: "A, version 1" }, { what: "C, version 1" }] });
  expect(files[list.items[0].path] === LARGE).toBe(true);
  expect(missing.map(({ error }) => error.failure)).toEqual(["untrustworthy", "notFound"]);
});

async function plainOf(all: VaultExport): Promise<[string, string | undefined][]> {
  const entries: [string, string | undefined][] = [];
  for await (const { path, content } of all.plainEntries()) {
    entries.push([path, content && (await new Response(content).text())]);
  }
  return entries;
}

test("PlainDownload_WithAndWithoutItsFolders_HasEachNewestVersionAndNamesWhatIsMissing", async () => {
  const { vault, line } = await opened();
  await furnish(vault);
  await vault.put("mine", { name: "missing" });

  expect(await plainOf(new VaultExport(vault))).toEqual([
    ["Behörden/", undefined],
    ["Behörden/Taxes_ 2024/", undefined],
    ["Empty/", undefined],
    ["Address.txt", "New Street 2"],
    ["Behörden/Taxes_ 2024/Assessment.pdf", "a scan"],
    ["missing.txt", "mine"],
  ]);
  line.cut([VAULT], "GetIndex");
  expect(Object.fromEntries(await plainOf(new VaultExport(vault, QUICK)))).toEqual({
    "Address.txt": "New Street 2",
    "scan.pdf": "a scan",
    "Bill.txt": "paid",
    "missing.txt": "mine",
    "MISSING (2).txt": expect.stringContaining("\nyour folders: "),
  });
});

test("Export_NetworkIsAwayForAWhile_HasEverything", async () => {
  const { vault, line } = await withThreeItems();
  dropCalls(line, 10);

  const { files, list, missing } = await exported(vault, QUICK);

  expect([missing, list.items.map(({ path }: { path: string }) => files[path])]).toEqual([[], ["a", LARGE, "c"]]);
});

test("Export_NetworkStaysAway_Fails", async () => {
  const { vault, line } = await withThreeItems();
  dropCalls(line, Infinity);

  await expect(exported(vault, QUICK)).rejects.toMatchObject({ failure: "unavailable" });
});

test("Export_FoldersAndAReceiptCannotBeRead_HasTheRestAndNamesThem", async () => {
  const { anna, share } = await friends();
  const { id } = await share();
  anna.line.cut([VAULT], "GetIndex").cut([VAULT], "GetGrant");

  const { files, list } = await exported(anna.vault, QUICK);

  expect(list).toMatchObject({
    items: [{ name: "Address" }],
    missing: [{ what: "your folders" }],
    without_receipt: [{ what: `Ben ${id}.txt` }],
  });
  expect(files[`consents/Ben ${id}.txt`]).toContain("Signed grant");
});

test("Import_Of200Items_TakesTwoChangesAndThreeEdits", async () => {
  const { vault, line } = await opened();
  const scans = Array.from({ length: 200 }, (_, at) => ({ text: `scan ${at}`, folder: `Year ${at % 2}` }));
  const [before, shares] = [line.sent("Change").length, new Array<number>()];
  const found = await VaultImport.read(vault, filesOf(exportOf(scans, { folders: ["Year 0", "Year 1"] })));

  await found.store({ progress: (share) => shares.push(share) });

  expect([line.sent("Change").length - before, line.sent("PutIndex").length, shares.at(-1)]).toEqual([2, 3, 1]);
  expect((await VaultFolders.open(vault)).list().filter(({ folder }) => folder === "Year 1")).toHaveLength(100);
});

test.each(["Upload", "Change", "PutIndex"])("Import_BrokenAtACall_IsFinishedByTheNextOne: %s", async (method) => {
  const { vault, line, otherDevice } = await opened();
  await (await VaultFolders.open(vault)).edit([{ kind: "makeFolder", path: "A" }]);
  const found = await VaultImport.read(vault, filesOf(TWO));
  line.cut([VAULT], method);
  await expect(found.store()).rejects.toMatchObject({ failure: "unavailable" });

  const { added, filed } = await (await VaultImport.read(await otherDevice(), filesOf(TWO))).store();

  expect([added, filed]).toEqual(method === "PutIndex" ? [0, 1] : [2, 0]);
  expect((await viewOf(await otherDevice())).items).toEqual(["/b = b", "A/a = a"]);
});

test("Import_FasterThanTheVaultAllows_WaitsAndEnds", async () => {
  const { vault, line } = await opened();
  const headers = setTrailerStatus(new Headers({ "content-type": "application/grpc-web" }), refusal("OVERLOADED"));
  let uploads = 0;
  line.on([VAULT], "Upload", async (_, send) => (++uploads <= 20 ? new Response(null, { headers }) : send()));

  await (await VaultImport.read(vault, filesOf(TWO))).store();

  expect([(await viewOf(vault)).items, uploads > 20]).toEqual([["/b = b", "A/a = a"], true]);
});

test("Import_OnTwoDevicesAtOnce_StoresNothingTwice", async () => {
  const { vault, line, otherDevice } = await opened();
  const [slow, fast] = [await VaultImport.read(vault, filesOf(TWO)), await VaultImport.read(await otherDevice(), filesOf(TWO))];
  let overtaking: Promise<unknown> | undefined;
  line.on([VAULT], "Upload", async (_, send) => (await (overtaking ??= fast.store()), send()));

  await expect(slow.store()).rejects.toMatchObject({ failure: "outdated" });

  expect(await slow.store()).toMatchObject({ added: 0, present: 2 });
  expect((await viewOf(vault)).items).toEqual(["/b = b", "A/a = a"]);
});

test("Import_AgainAfterTheOwnersEdits_UndoesNoneOfThem", async () => {
  const { vault } = await opened();
  await (await VaultImport.read(vault, filesOf(TWO))).store();
  const [a, b] = vault.list();
  await vault.putVersion(a!.id, "edited", a!.card);
  await (
    await VaultFolders.open(vault)
  ).edit([
    { kind: "move", items: [a!.id], to: "Mine" },
    { kind: "trash", items: [b!.id] },
  ]);

  await (await VaultImport.read(vault, filesOf(TWO))).store();

  expect((await viewOf(vault)).items).toEqual(["Mine/a = a, edited", "trash: /b = b"]);
});

test("Import_WithoutRoomOrWithADamagedFile_StoresNothing", async () => {
  const { vault, line } = await opened();
  const damaged = filesOf(TWO).map((file) => ({ ...file, check: () => Promise.reject(new Error("damaged")) }));
  await expect(VaultImport.read(vault, damaged)).rejects.toThrow("damaged");

  line.lieInStream([VAULT], "Open", ([{ part }]) => (part.value.quota.accountBytes = part.value.quota.usedBytes + 5000n));
  await expect(VaultImport.read(vault, filesOf(TWO))).rejects.toMatchObject({ refusal: "noRoom", lackingBytes: expect.any(Number) });

  expect([line.sent("Upload"), vault.list()]).toEqual([[], []]);
});
