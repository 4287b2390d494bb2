// Stage: web-lines
import { expect, test } from "vitest";
import { VaultFolders } from "../../src/entries/folders.js";
import { type Line, VAULT } from "../harness/line.js";
import { opened, textOf } from "./opened.js";
import { friends, tomorrow, WORDS } from "./people.js";

/** The Change reaches the vault, and the client learns nothing of it. */
async function lose(line: Line, call: () => Promise<unknown>): Promise<void> {
  line.on([VAULT], "Change", async (_, send) => {
    await send();
    line.repair();
    line.cut([VAULT]);
    throw new TypeError("the answer is lost");
  });
  await expect(call()).rejects.toMatchObject({ mayHaveChanged: true });
  await expect(call()).rejects.toMatchObject({ failure: "unavailable" });
  line.repair();
}

test("Share_RepeatedAfterALostAnswer_MakesOneGrantForEachSuccess", async () => {
  const { anna, address, toBen } = await friends();
  const until = tomorrow();
  const share = () => anna.vault.shares.share(address, toBen, WORDS, until);
  await lose(anna.line, share);

  const first = await share();
  expect(await anna.vault.shares.list()).toEqual([first]);
  await Promise.all([share(), share()]);
  expect(await anna.vault.shares.list()).toHaveLength(3);
});

test("Share_RepeatedAfterTheLostGrantWasWithdrawn_MakesAnother", async () => {
  const { anna, address, toBen } = await friends();
  const until = tomorrow();
  const share = () => anna.vault.shares.share(address, toBen, WORDS, until);
  await lose(anna.line, share);
  await (await anna.otherDevice()).withdrawAll();

  expect(await share()).toMatchObject({ withdrawn: undefined });
  expect(await anna.vault.shares.list()).toHaveLength(2);
});

test("EndAccess_OfAVersionWithSeveralGrants_EndsOnlyThoseOfItsReader", async () => {
  const [{ anna, address, share }, cleo] = await Promise.all([friends(), opened()]);
  const toCleo = await anna.vault.contacts.add("Cleo", await cleo.vault.contacts.invitation());
  const [first, ofCleo] = [await share(), await anna.vault.shares.share(address, toCleo, WORDS, tomorrow())];
  await share(await anna.otherDevice());

  await anna.vault.shares.endAccess(first.id);

  expect((await anna.vault.shares.list()).filter(({ withdrawn }) => !withdrawn)).toEqual([ofCleo]);
  await expect(anna.vault.shares.endAccess(anna.vault.newId())).rejects.toMatchObject({ failure: "notFound" });
});

test("Put_RepeatedWithItsId_StoresOneItem", async () => {
  const { vault, line } = await opened();
  const id = vault.newId();
  const put = (text: string) => vault.put(text, { name: "Note" }, { id });
  await lose(line, () => put("once"));

  expect(await put("once")).toMatchObject({ id, version: 1 });
  await expect(put("twice")).rejects.toMatchObject({ failure: "outdated" });
  await expect(vault.put("text", { name: "Note" }, { id: "no id" })).rejects.toMatchObject({ name: "FieldError" });
  expect([vault.list().length, vault.listOldVersions()]).toEqual([1, []]);
});

test("PutVersion_RepeatedWithOtherData_FollowsItsOwnVersionButNoOtherDevices", async () => {
  const { vault, line, otherDevice } = await opened();
  const { id, card } = await vault.put("first", { name: "Note" });
  await lose(line, () => vault.putVersion(id, "typo", card, { seen: 1 }));
  expect(await vault.putVersion(id, "text", card, { seen: 1 })).toMatchObject({ version: 3 });

  await lose(line, () => vault.putVersion(id, "mine", card, { seen: 3 }));
  await (await otherDevice()).putVersion(id, "theirs", card);

  await expect(vault.putVersion(id, "mine", card, { seen: 3 })).rejects.toMatchObject({ failure: "outdated" });
  expect(await textOf(vault, id)).toBe("theirs");
});

test("RemoveContact_RepeatedAfterALostAnswer_SucceedsOnce", async () => {
  const { anna, toBen } = await friends();
  const remove = () => anna.vault.contacts.remove(toBen);
  await lose(anna.line, remove);

  await remove();

  await expect(remove()).rejects.toMatchObject({ failure: "notFound" });
});

test("EditFolders_TheAnswerIsLost_SaysThatItMayBeStored", async () => {
  const { vault, line } = await opened();
  const folders = await VaultFolders.open(vault);
  line.cut([VAULT], "PutIndex");

  await expect(folders.edit([{ kind: "makeFolder", path: "Taxes" }])).rejects.toMatchObject({ mayHaveChanged: true });
});
