import { expect, test } from "vitest";
import { randomBytes } from "../../src/base/bytes.js";
import { VaultClient } from "../../src/entries/vault.js";
import { Line, VAULT } from "../harness/line.js";
import { namesIn, opened } from "./opened.js";

test("TaggedRoot_WhenTheVaultShowsANewDeviceTheFormerKeys_StoresNothing", async () => {
  const { user, vault } = await opened();
  await vault.put("kept", { name: "Note" });
  const root = await vault.markRoot(randomBytes(32));
  await vault.changeRoot(root);
  await vault.settleRoot(root);
  let between: any[] = [];
  const watched = new Line().lieInStream([VAULT], "Open", (messages) => (between = [...messages]));
  await VaultClient.open(root, user.vaultOptions({ fetch: watched.fetch }));
  await vault.replaceKeys();

  // A device that has read the Changes gets only the state.
  const line = new Line().lieInStream([VAULT], "Open", (messages) => messages.splice(0, Infinity, between[0], ...between.splice(1)));
  const device = await VaultClient.open(root, user.vaultOptions({ fetch: line.fetch }));

  expect([device.isRootChanging, device.hasFormerKeys, device.hasReplacedKeys, namesIn(device)]).toEqual([false, true, false, ["Note"]]);
  await expect(device.put("more", { name: "More" })).rejects.toMatchObject({ failure: "rootIsChanging" });
  await expect(device.changeRoot(randomBytes(32))).rejects.toMatchObject({ failure: "rootIsChanging" });
  expect([line.sent("Upload"), line.sent("Change")]).toEqual([[], []]);
  expect([vault.hasFormerKeys, vault.hasReplacedKeys]).toEqual([false, true]);
  await vault.put("more", { name: "More" });
});

test("MarkRoot_ThatIsTooShort_IsRefused", async () => {
  await expect((await opened()).vault.markRoot(randomBytes(31))).rejects.toThrow("at least 32");
});

test("ChangeRoot_AfterTheKeysChangedSinceTheTag_IsRefused", async () => {
  const { vault, otherDevice } = await opened();
  const root = await vault.markRoot(randomBytes(32));
  await (await otherDevice()).replaceKeys();

  await expect(vault.changeRoot(root)).rejects.toMatchObject({ failure: "outdated" });
  expect(vault.isRootChanging).toBe(false);
});

test("ChangeRoot_BesideTheKeptRoot_TakesThePlaceOfTheLostOne", async () => {
  const { vault, root, otherDevice } = await opened();
  const [lost, next] = [randomBytes(32), randomBytes(32)];
  await vault.changeRoot(lost);

  await expect(vault.changeRoot(next, randomBytes(32))).rejects.toMatchObject({ failure: "wrongRoot" });
  await vault.changeRoot(next, root);

  expect([(await otherDevice(root)).isRootChanging, (await otherDevice(next)).isRootChanging]).toEqual([true, true]);
  await expect(otherDevice(lost)).rejects.toMatchObject({ failure: "wrongRoot" });
});
