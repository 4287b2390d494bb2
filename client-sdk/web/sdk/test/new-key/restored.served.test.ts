// Stage: web-theft
/** A new key, and then the vault is again under a former one. A client cannot tell a restored backup from a forgery. */
import { expect, test } from "vitest";
import { makeRoot, opensVault } from "../../src/entries/new-key.js";
import { VaultClient } from "../../src/entries/vault.js";
import { NEW_SECRET, Owner, shareWithBen } from "../harness/owner.js";
import { claimAndOpen, holderOf, openVaultBy, printSheet, SHORT } from "../harness/sheet-owner.js";
import { Walker, withSecret } from "../harness/walker.js";
import { memoryStore } from "../vault/opened.js";

/** Leaves the owner with an account under the first root. */
async function goBack(owner: Owner, root: Uint8Array): Promise<void> {
  await (await owner.open(root)).deleteAccount();
  const former = await VaultClient.open(owner.root, await owner.person.vaultOptions());
  await shareWithBen(former, await former.put("1990-04-17", { name: "Born" }));
}

test.each([
  ["custodians", "custodians", "finish"],
  ["custodians", "custodians", "theft"],
  ["service", "service", "finish"],
  ["service", "own", "finish"],
  ["custodians", "own", "finish"],
] as const)("Open_WithTheNewKey_OnlyReadsUntilTheNextWalk: from %s to %s, and then %s", async (holder, newHolder, goal) => {
  const owner = await Owner.at(holder);
  const root = await new Walker(owner).walk({ goal: holder === newHolder ? "theft" : "move", newHolder }, { saveKey: () => false });
  await goBack(owner, root);

  const restored = await VaultClient.open(root, await owner.person.vaultOptions());

  expect([restored.isFromBeforeNewKey, restored.hasFormerKeys, restored.list().length]).toEqual([true, true, 1]);
  expect(await opensVault(root, await owner.person.vaultOptions())).toBe(true);
  await expect(restored.put("more", { name: "More" })).rejects.toMatchObject({ failure: "rootIsChanging" });

  await owner.expectReplacedBy(await withSecret({ ...owner, holder: newHolder, root } as Owner, "new").walk({ goal }));
});

test.each([
  ["custodians", "finish"],
  ["service", "theft"],
] as const)("Walk_WithTheKeyFileOfAnAbandonedMove_IsRefusedAndTheKeptKeyStillOpens: %s, %s", async (holder, goal) => {
  const owner = await Owner.at(holder);
  const mover = new Walker(owner).dieAt("Change 1");
  await expect(mover.walk({ goal: "move", newHolder: "own" })).rejects.toThrow();

  const walk = new Walker({ ...owner, holder: "own", root: mover.files.file! }).walk({ goal });

  await expect(walk).rejects.toMatchObject({ obstacle: "abandonedKeyFile" });
  expect(await opensVault(owner.root, await owner.person.vaultOptions())).toBe(true);
});

// The thief of the former key has made the vault, and has copied the sheet's pass into it.
test("OpenWithSheet_VaultIsUnderAFormerKey_IsRefused", async () => {
  const owner = await Owner.at("custodians");
  const key = await new Walker(owner).walk();
  const vault = await owner.open(key);
  const sheet = await printSheet({ custodians: await owner.person.custody(), key, vault }, SHORT);
  const [pass] = await vault.passes.list();
  await goBack(owner, key);
  await (await owner.open(owner.root)).passes.add({ set: pass!.set, record: pass!.record, key: pass!.key });

  await expect(openVaultBy(await claimAndOpen(holderOf(sheet)))).rejects.toMatchObject({ failure: "wrongRoot" });
});

// The operator could show such a state to a new device later, and the thief would read what that device stores.
test("Finish_WhoseDeviceDiesAtItsLastChange_HasPutNothingUnderTheNewKey", async () => {
  const owner = await Owner.at("service");
  const root = await new Walker(owner).walk();
  await goBack(owner, root);

  await expect(new Walker(owner).dieAt("Change 2").walk({ goal: "finish" })).rejects.toThrow();

  const vault = await owner.open(root);
  expect(vault.isFromBeforeNewKey).toBe(true);
  expect(await vault.shares.list()).toMatchObject([{ withdrawn: expect.any(Date) }]);
  await new Walker(owner).walk({ goal: "finish" });
  await vault.refresh();
  await vault.put("more", { name: "More" });
});

test("Open_OnADeviceThatSawTheNewKey_RefusesUntilToldAndThenNamesTheLoss", async () => {
  const owner = await Owner.at("service");
  const root = await new Walker(owner).walk();
  const device = { ...(await owner.person.vaultOptions()), store: memoryStore() };
  await VaultClient.open(root, device);
  await goBack(owner, root);

  await expect(VaultClient.open(root, device)).rejects.toMatchObject({ failure: "untrustworthy" });

  const { lost } = await VaultClient.open(root, { ...device, discardStore: true });
  expect(lost?.items.map(({ card }) => card.name)).toEqual(["Date of birth"]);
  expect((await VaultClient.open(root, device)).isFromBeforeNewKey).toBe(true);
});

test.each([false, true])("Walk_WithAnAppsKey_OffersTheFormerOneAndAddsLinesOnlyIfAllowed: %s", async (mayExtendNewKey) => {
  const [owner, newKey] = [await Owner.at("custodians"), makeRoot("custodians")];
  const walker = new Walker(owner);

  const root = await walker.walk({ newKey, mayExtendNewKey });

  await owner.expectSafe(NEW_SECRET);
  await goBack(owner, root);
  expect(walker.files.former).toEqual(owner.root);
  expect([root.length > newKey.length, await opensVault(root, await owner.person.vaultOptions())]).toEqual([
    mayExtendNewKey,
    mayExtendNewKey,
  ]);
});
