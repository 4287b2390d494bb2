// Stage: web-rest
import { expect, test } from "vitest";
import { randomBytes } from "../../src/base/bytes.js";
import { VaultFolders } from "../../src/entries/folders.js";
import { VAULT } from "../harness/line.js";
import { opened } from "../vault/opened.js";
import { friends, sharedText } from "../vault/people.js";
import { storeIndex } from "./store-index.js";

const pathsIn = (folders: VaultFolders) => folders.list().map(({ folder, name }) => `${folder}/${name}`);

test("Edit_AnotherDeviceWritesFirst_LosesNeitherEditNorANewItem", async () => {
  const { vault, line, otherDevice } = await opened();
  const scan = await vault.put("1", { name: "Scan" });
  const second = await otherDevice();
  const [mine, theirs] = [await VaultFolders.open(vault), await VaultFolders.open(second)];
  line.on([VAULT], "PutIndex", async (_, send) => {
    line.repair();
    await theirs.edit([{ kind: "move", items: [(await second.put("2", { name: "Bill" })).id], to: "Taxes" }]);
    return send();
  });

  await mine.edit([
    { kind: "move", items: [scan.id], to: "taxes/2026" },
    { kind: "rename", item: scan.id, name: "Lease" },
  ]);
  await mine.edit([{ kind: "makeFolder", path: "TAXES" }]);
  await theirs.refresh();

  expect([mine, theirs].map(pathsIn)).toEqual(Array(2).fill(["Taxes/Bill", "Taxes/2026/Lease"]));
  expect([line.sent("PutIndex").length, vault.listOldVersions()]).toEqual([2, []]);
});

test("Trash_OfASharedItem_EndsTheGrantThatAMoveAndARenamingKept", async () => {
  const { anna, ben, address, share } = await friends();
  const folders = await VaultFolders.open(anna.vault);
  await share(await anna.otherDevice());

  await folders.edit([
    { kind: "move", items: [address.id], to: "Home" },
    { kind: "rename", item: address.id, name: "Flat" },
  ]);
  await ben.vault.refresh();
  expect(await sharedText(ben.vault)).toBe("1 Mill Lane");
  await folders.edit([{ kind: "trashFolder", path: "Home" }]);
  expect([folders.list(), folders.listFolders(), folders.listTrash()]).toMatchObject([[], [], [{ name: "Flat" }]]);
  await folders.edit([{ kind: "restore", items: [address.id] }]);

  expect(pathsIn(folders)).toEqual(["Home/Flat"]);
  await expect(sharedText(ben.vault)).rejects.toMatchObject({ failure: "grantEnded" });
});

test("EmptyTrash_AfterEditsOfAnotherDevice_DeletesOnlyWhatWasSeenAndIsStillThere", async () => {
  const { vault, otherDevice } = await opened();
  const put = async (name: string) => (await vault.put(name, { name })).id;
  const [gone, restored, changed, unseen] = [await put("gone"), await put("restored"), await put("changed"), await put("unseen")];
  const mine = await VaultFolders.open(vault);
  await mine.edit([{ kind: "trash", items: [gone, restored, changed] }]);
  const seen = mine.listTrash();
  const second = await otherDevice();
  await second.putVersion(changed, "new", { name: "changed" });
  await (
    await VaultFolders.open(second)
  ).edit([
    { kind: "restore", items: [restored] },
    { kind: "trash", items: [changed, unseen] },
  ]);

  expect(await mine.emptyTrash(seen)).toBe(1);
  expect(vault.list().map(({ id }) => id)).toEqual([changed, restored, unseen]);
});

test("Index_ThroughANewRootAndNewKeys_IsReadAndEditedByADeviceThatMissedThem", async () => {
  const { vault, line, otherDevice } = await opened();
  const mine = await VaultFolders.open(vault);
  await mine.edit([{ kind: "makeFolder", path: "Before" }]);
  const second = await otherDevice();
  line.on([VAULT], "PutIndex", (_, send) => (line.repair(), second.replaceKeys().then(send)));

  await mine.edit([{ kind: "makeFolder", path: "During" }]);
  await second.replaceKeys();
  await (await VaultFolders.open(second)).edit([{ kind: "makeFolder", path: "Later" }]);
  await mine.refresh();
  await vault.changeRoot(randomBytes(32));

  expect([mine.state, mine.listFolders()]).toEqual(["ready", ["Before", "During", "Later"]]);
  await expect(mine.edit([{ kind: "makeFolder", path: "No" }])).rejects.toMatchObject({ failure: "rootIsChanging" });
});

test.each([
  ["damaged", "{", ["New"]],
  ["newer", '{"v":2}', "refused"],
])("Index_That_Is_%s_HidesNoItem", async (state, json, afterEdit) => {
  const { vault } = await opened();
  await vault.put("1", { name: "Scan" });
  await storeIndex(vault, json);

  const folders = await VaultFolders.open(vault);

  expect([folders.state, pathsIn(folders)]).toEqual([state, ["/Scan"]]);
  const editing = folders.edit([{ kind: "makeFolder", path: "New" }]).then(async () => (await VaultFolders.open(vault)).listFolders());
  expect(await editing.catch(({ failure }) => failure)).toEqual(afterEdit);
});

test("Index_OfALaterFormUnderFormerKeys_DoesNotStopEdits", async () => {
  const { vault } = await opened();
  await storeIndex(vault, '{"v":2}');
  await vault.replaceKeys();

  await (await VaultFolders.open(vault)).edit([{ kind: "makeFolder", path: "New" }]);

  expect((await VaultFolders.open(vault)).listFolders()).toEqual(["New"]);
});

test("Edit_WhoseCheckThrowsAfterAnotherDeviceWasFaster_StoresNothing", async () => {
  const { vault, line, otherDevice } = await opened();
  const [mine, theirs] = [await VaultFolders.open(vault), await VaultFolders.open(await otherDevice())];
  await mine.edit([{ kind: "makeFolder", path: "Medical" }]);
  line.on([VAULT], "PutIndex", async (_, send) => {
    line.repair();
    await theirs.edit([{ kind: "moveFolder", path: "Medical", to: "Doctor" }]);
    return send();
  });
  const made: (readonly string[])[] = [];

  const edit = mine.edit([{ kind: "makeFolder", path: "Medical/2026" }], ({ madeFolders }) => {
    made.push(madeFolders);
    expect(madeFolders).not.toContain("Medical");
  });

  await expect(edit).rejects.toThrow("Medical");
  await theirs.refresh();
  expect([made, theirs.listFolders()]).toEqual([[["Medical/2026"], ["Medical", "Medical/2026"]], ["Doctor"]]);
});

test("PutBatch_OfExpectedItems_StoresThemInTheirFolderAndNeverTwice", async () => {
  const { vault } = await opened();
  const folders = await VaultFolders.open(vault);
  const items = ["a", "b"].map((name) => ({ id: vault.newId(), data: name, card: { name } }));
  await folders.edit([{ kind: "expect", items: items.map(({ id }) => id), to: "Scans" }]);

  await vault.putBatch(items);
  const again = [...(await vault.putBatch(items)), ...(await vault.putBatch(items.slice(1)))];

  expect(again).toMatchObject(Array(3).fill({ error: { failure: "outdated" } }));
  expect([pathsIn(folders).sort(), vault.listOldVersions()]).toEqual([["Scans/a", "Scans/b"], []]);
});
