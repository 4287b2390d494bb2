// Stage: web-rest
import { expect, test } from "vitest";
import { randomBytes } from "../../src/base/bytes.js";
import { VaultClient } from "../../src/entries/vault.js";
import { namesIn, opened, textOf } from "./opened.js";

test("ChangeRoot_UntilItIsSettled_BothRootsReadAndNoneChanges", async () => {
  const { vault, root, reopen, otherDevice } = await opened();
  const newRoot = randomBytes(32);
  const { id } = await vault.put("kept", { name: "Note" });

  await vault.changeRoot(newRoot);
  await vault.changeRoot(newRoot);

  for (const device of [vault, await reopen(root), await otherDevice(newRoot)]) {
    expect([device.isRootChanging, await textOf(device, id)]).toEqual([true, "kept"]);
    await expect(device.put("more", { name: "More" })).rejects.toMatchObject({ failure: "rootIsChanging" });
    await expect(device.replaceKeys()).rejects.toMatchObject({ failure: "rootIsChanging" });
  }
  await expect(vault.changeRoot(randomBytes(32))).rejects.toMatchObject({ failure: "rootIsChanging" });
  expect([await vault.isFormerRoot(root), await vault.isFormerRoot(newRoot)]).toEqual([true, false]);
});

test.each(["new", "former"])("SettleRoot_OnEitherRoot_EndsTheOther: %s", async (which) => {
  const { vault, root, otherDevice } = await opened();
  const newRoot = randomBytes(32);
  const [kept, ended] = which === "new" ? [newRoot, root] : [root, newRoot];
  await vault.put("kept", { name: "Note" });
  await vault.changeRoot(newRoot);

  await expect(vault.settleRoot(randomBytes(32))).rejects.toMatchObject({ failure: "wrongRoot" });
  await vault.settleRoot(kept);

  expect([vault.isRootChanging, namesIn(await otherDevice(kept))]).toEqual([false, ["Note"]]);
  await expect(otherDevice(ended)).rejects.toMatchObject({ failure: "wrongRoot" });
});

test("ReplaceKeys_AnotherDeviceHasNotHeardOfIt_StillReadsAndStores", async () => {
  const { vault, otherDevice } = await opened();
  const { id } = await vault.put("before", { name: "Note" });
  const other = await otherDevice();

  await vault.replaceKeys();

  expect(await textOf(other, id)).toBe("before");
  const after = await other.put("after", { name: "Later" });
  expect(await textOf(await otherDevice(), after.id)).toBe("after");
});

test("Reset_AskedForWithTheLoginAlone_IsShownAndUndone", async () => {
  const { user, root, otherDevice } = await opened();

  const time = await VaultClient.reset(user.vaultOptions());

  expect((await otherDevice()).resetTime).toEqual(time);
  expect((await VaultClient.undoReset(root, user.vaultOptions())).resetTime).toBeUndefined();
});
