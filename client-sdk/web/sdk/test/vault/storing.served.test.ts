import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { bytesOf } from "../../src/base/bytes.js";
import { bytesIn } from "../../src/vault/formats/content.js";
import { hashOf } from "../../src/vault/formats/forms.js";
import { VaultClient, type VaultProgress } from "../../src/entries/vault.js";
import { Draws } from "../harness/draws.js";
import { VAULT } from "../harness/line.js";
import { safariFile } from "../harness/safari.js";
import { custody, realm, User } from "../harness/user.js";
import { namesIn, opened, textOf } from "./opened.js";

const LARGE = new Draws("large").bytes(3_000_000);

test("Put_ThenANewDevice_ListsAndReadsEverything", async () => {
  const { vault, otherDevice } = await opened();
  const progress: VaultProgress[] = [];
  const scan = await vault.put(
    new Blob([LARGE as BlobPart], { type: "image/png" }),
    { name: "Passport", file: "scan.png" },
    { progress: (step) => progress.push(step) },
  );
  const birth = await vault.put("1990-04-17", { name: "Date of birth" });

  const other = await otherDevice();
  const { data } = await other.get(scan.id);

  expect(other.list()).toEqual([birth, scan]);
  expect(scan).toMatchObject({ version: 1, size: LARGE.length, card: { type: "image/png", file: "Passport.png" } });
  expect([hashOf(await bytesIn(data)), data.type]).toEqual([hashOf(LARGE), "application/octet-stream"]);
  expect(await textOf(other, birth.id)).toBe("1990-04-17");
  expect(progress.at(-1)).toMatchObject({ stage: "uploading", bytes: progress.at(-1)!.total });
});

test("Put_TwoDevicesAtOnce_KeepsBothVersions", async () => {
  const { vault, otherDevice } = await opened();
  const { id } = await vault.put("first", { name: "Address" });
  const other = await otherDevice();

  const stored = await Promise.all([vault.putVersion(id, "a", { name: "Address" }), other.putVersion(id, "b", { name: "Address" })]);

  await vault.refresh();
  expect(stored.map(({ version }) => version).sort()).toEqual([2, 3]);
  expect(await (await vault.getVersion(id, stored[1].version)).data.text()).toBe("b");
  await vault.removeOldVersions(id, [1]);
  expect(vault.listOldVersions().map(({ version }) => version)).toEqual([2]);
  await expect(vault.removeOldVersions(id, [3])).rejects.toThrow(RangeError);
});

test("PutVersion_TheSeenVersionIsNoLongerTheNewest_StoresNothing", async () => {
  const { vault, otherDevice } = await opened();
  const { id, card } = await vault.put("first", { name: "Address" });
  const other = await otherDevice();
  await other.putVersion(id, "one", card, { seen: 1 });

  await expect(vault.putVersion(id, "two", card, { seen: 1 })).rejects.toMatchObject({ failure: "outdated" });
  expect(await textOf(vault, id)).toBe("one");
  await other.remove(id);
  await expect(vault.putVersion(id, "three", card, { seen: 2 })).rejects.toMatchObject({ failure: "outdated" });
  expect(namesIn(vault)).toEqual([]);
});

test("Remove_AnotherDeviceHasJustStoredAVersion_DeletesNothing", async () => {
  const { vault, otherDevice } = await opened();
  const { id } = await vault.put("old", { name: "Address" });
  await (await otherDevice()).putVersion(id, "new", { name: "Address" });

  await expect(vault.remove(id)).rejects.toMatchObject({ failure: "outdated" });
  expect(await textOf(vault, id)).toBe("new");
  await vault.remove(id);
  expect(namesIn(await otherDevice())).toEqual([]);
});

test("Put_EveryAnswerToTheChangeIsLost_StoresItOnce", async () => {
  const { vault, line } = await opened();
  line.on([VAULT], "Change", async (_, send) => Promise.reject(new TypeError(`lost: ${await (await send()).text()}`)));

  await vault.put("once", { name: "Note" });

  expect([namesIn(vault), vault.listOldVersions()]).toEqual([["Note"], []]);
});

test("Put_NetworkGoesAfterTheChange_SaysThatItMayBeStored", async () => {
  const { vault, line } = await opened();
  line.cut([VAULT], "Open");

  await expect(vault.put("perhaps", { name: "Note" })).rejects.toMatchObject({ failure: "unavailable", mayHaveChanged: true });
});

test("Transfer_ConnectionBreaksAgainAndAgain_GoesOnWhereItEnded", async () => {
  const { line, reopen } = await opened();
  const vault = await reopen(undefined, { maxRetries: 0 });
  line.on([VAULT], "Upload", async (_, send) => {
    const response = await send();
    return line.sent("Upload").length % 3 === 1 ? Promise.reject(new TypeError(`lost: ${await response.text()}`)) : response;
  });
  line.on([VAULT], "Read", async (_, send) => {
    const response = await send();
    const parts = [new Uint8Array(await response.arrayBuffer()).subarray(0, 1_200_000)];
    const pull = (stream: ReadableStreamDefaultController) => {
      const part = parts.pop();
      return part
        ? stream.enqueue(part)
        : response.headers.has("grpc-status") || line.sent("Read").length > 2
          ? stream.close()
          : stream.error(new TypeError("cut"));
    };
    return new Response(new ReadableStream({ pull }, { highWaterMark: 0 }), response);
  });

  const { id } = await vault.put(LARGE, { name: "Scan" });

  expect(hashOf(await bytesIn((await vault.get(id)).data))).toBe(hashOf(LARGE));
  expect(line.sent("Read")).toHaveLength(3);
});

test("Get_IntoAStreamAndTheLastByteIsAltered_WritesNothing", async () => {
  const { vault, line } = await opened();
  const { id } = await vault.put(LARGE, { name: "Scan" });
  const pieces: Uint8Array[] = [];
  const into = new WritableStream<Uint8Array>({ write: (piece) => void pieces.push(piece) });
  line.lieInStream([VAULT], "Read", (messages) => (messages.at(-1).part.value[messages.at(-1).part.value.length - 1] ^= 1));

  await expect(vault.get(id, { into })).rejects.toMatchObject({ failure: "untrustworthy" });

  expect(pieces).toEqual([]);
  line.repair();
  await vault.get(id, { into });
  expect(hashOf(Buffer.concat(pieces))).toBe(hashOf(LARGE));
});

test("Get_IntoAFileOfSafari_WritesTheDataAlone", async () => {
  const { vault } = await opened();
  const file = safariFile();

  await vault.get((await vault.put(LARGE, { name: "Scan" })).id, { into: file.stream });

  expect(hashOf(file.bytes())).toBe(hashOf(LARGE));
});

test("Get_WithoutAbortSignalAny_ReadsAndCanBeCancelled", async () => {
  const { vault } = await opened();
  const { id } = await vault.put(LARGE, { name: "Scan" });
  const { any } = AbortSignal;
  onTestFinished(() => void Object.assign(AbortSignal, { any }));
  Object.assign(AbortSignal, { any: undefined });
  const stop = new AbortController();
  const stages = new Set<string>();

  expect((await vault.get(id, { signal: stop.signal })).data.size).toBe(LARGE.length);
  const cancelled = vault.get(id, { signal: stop.signal, progress: ({ stage }) => (stages.add(stage), stop.abort("enough")) });

  await expect(cancelled).rejects.toBe("enough");
  await expect(vault.get(id, { signal: stop.signal, progress: () => stages.add("again") })).rejects.toBe("enough");
  expect([...stages]).toEqual(["downloading"]);
});

test("Put_FileOfAnUnknownType_GetsTheDefaultType", async () => {
  const { vault } = await opened();
  const file = new File(["key"], "");

  const { card } = await vault.put(file, { name: "Key", type: file.type, file: file.name });

  expect(card).toEqual({ name: "Key", type: "application/octet-stream" });
  await expect(vault.put(file, { name: "Key", type: "x".repeat(1001) })).rejects.toMatchObject({ field: "card.type" });
});

test("Put_MoreThan100MibWithoutAFileSystem_IsRefused", async () => {
  const { vault } = await opened();

  const large = new Blob(Array<Blob>(35).fill(new Blob([LARGE as BlobPart])));

  await expect(vault.put(large, { name: "Film" })).rejects.toMatchObject({ failure: "tooLarge", cause: "contentTooLarge" });
});

test("Put_BadCardOrNoRoom_IsRefusedBeforeAnythingIsSent", async () => {
  const { vault, line } = await opened();
  line.lie([VAULT], "Open", ({ part }) => part.case === "state" && (part.value.quota.accountBytes = part.value.quota.usedBytes + 100n));
  await vault.refresh();

  await expect(vault.put("text", { name: "" })).rejects.toMatchObject({ field: "card.name" });
  await expect(vault.put("text", { name: "Note" })).rejects.toMatchObject({ failure: "tooLarge", cause: "accountFull" });
  expect(line.sent("Upload")).toEqual([]);
});

test("Put_StoreIsFull_SucceedsAndSaysSo", async () => {
  const { reopen } = await opened();
  const vault = await reopen(undefined, { store: { load: () => undefined, save: () => Promise.reject(new Error("full")) } });

  await vault.put("text", { name: "Note" });

  expect([namesIn(vault), vault.storeError]).toEqual([["Note"], new Error("full")]);
});

test("Put_ClientIsDisposedMeanwhile_LeavesAnAccountThatOpens", async () => {
  const { vault, line, otherDevice } = await opened();
  line.on([VAULT], "Change", (_, send) => (vault.dispose(), send()));

  await Promise.allSettled([vault.put("one", { name: "One" }), vault.withdrawAll()]);

  await expect(vault.refresh()).rejects.toThrow("disposed");
  await expect(otherDevice()).resolves.toBeInstanceOf(VaultClient);
});

test("DeleteAccount_ThenAnotherRoot_BeginsAgainAndTheOldDeviceNotices", async () => {
  const { user, vault, otherDevice } = await opened();
  const other = await otherDevice();

  await vault.deleteAccount();

  expect(await VaultClient.describe(user.vaultOptions())).toMatchObject({ hasAccount: false });
  await expect(other.refresh()).rejects.toMatchObject({ failure: "accountGone" });
  await expect(VaultClient.open(new Uint8Array(32), user.vaultOptions({ createAccount: false }))).rejects.toMatchObject({
    failure: "notFound",
  });
  expect(namesIn(await otherDevice(new Uint8Array(32)))).toEqual([]);
});

test("Open_MadeByTheCommandWithAKeyFileAndRsa_AndTheOtherWayRound", async () => {
  const user = new User();
  const home = await user.home();
  const root = bytesOf(hashOf(crypto.randomUUID()) + hashOf(crypto.randomUUID()));
  const options = ["--vault", join(realm.folder, "vault.json"), "--root", "root.key"];
  await writeFile(join(home, "root.key"), root);
  await writeFile(join(home, "scan.png"), LARGE);
  await custody(home, ["vault", "put", "scan.png", "--name", "Scan", ...options]);

  const vault = await VaultClient.open(root, user.vaultOptions());
  const { data } = await vault.get(vault.list()[0]!.id);
  await vault.put(LARGE.subarray(5), { name: "From the browser" });
  await vault.replaceKeys();
  await custody(home, ["vault", "get", "From the browser", "--out", "back.bin", ...options]);

  expect(hashOf(await bytesIn(data))).toBe(hashOf(LARGE));
  expect(hashOf(await readFile(join(home, "back.bin")))).toBe(hashOf(LARGE.subarray(5)));
});
