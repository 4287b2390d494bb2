// Stage: web-theft
import { expect, test } from "vitest";
import { randomBytes } from "../../src/base/bytes.js";
import { canChangeForgottenSecret, lockOut, makeRoot } from "../../src/entries/new-key.js";
import { VaultClient } from "../../src/entries/vault.js";
import { VAULT } from "../harness/line.js";
import { NEW_SECRET, Owner, shareWithBen, THIRD_SECRET } from "../harness/owner.js";
import { Person, SECRET } from "../harness/person.js";
import { realm } from "../harness/user.js";
import { brokenOff, finish, NODES, Walker, withSecret } from "../harness/walker.js";
import { drawPasskey } from "../passkey/touches.js";

const LOGIN_ENDED = { outcome: { refusal: { isLoginEnded: true } } };

/** The thief shares the owner's item with an account of their own. Returns the way in which that account reads it. */
async function shareWithAccomplice(stolen: VaultClient): Promise<() => Promise<unknown>> {
  const accomplice = await new Person("eve").settleIn();
  await accomplice.contacts.add("Alex", await stolen.contacts.invitation());
  await stolen.contacts.remove((await stolen.contacts.list())[0]!);
  await shareWithBen(stolen, stolen.list()[0]!, await accomplice.contacts.invitation());
  const [share] = await accomplice.shares.sharedWithMe();
  await accomplice.shares.getShared(share!);
  return () => accomplice.shares.getShared(share!);
}

test("Theft_WithTooFewCustodiansForAnything_LocksTheThiefOutAsksNothingAndLeavesEveryWayIn", async () => {
  const owner = await Owner.at("custodians");
  const stolen = await owner.open();
  await stolen.slots.add(owner.root, drawPasskey()(), "Phone");
  const readAsAccomplice = await shareWithAccomplice(stolen);
  await owner.person.loseLogin();
  const walker = new Walker(owner);
  walker.line.cut(NODES.slice(2));

  await expect(walker.walk({ root: owner.root })).rejects.toMatchObject({ obstacle: "nodesMissing", missing: NODES.slice(2) });

  expect(walker.asked).toEqual([]);
  expect(walker.lockOut).toMatchObject({ vault: "ended", isSharingEnded: true });
  expect([...walker.lockOut!.nodes.values()]).toEqual(["ended", "ended", "failed", "failed", "failed"]);
  await expect(stolen.get(stolen.list()[0]!.id)).rejects.toMatchObject(LOGIN_ENDED);
  await expect(readAsAccomplice()).rejects.toMatchObject({ failure: "grantEnded" });
  const vault = await owner.person.recover();
  expect([vault.isRootChanging, (await vault.slots.list()).length]).toEqual([false, 1]);
});

test("Theft_WhereTheThiefHasLeftTwoRoots_StopsTheGrantsAndDropsNeitherRootNorPasskey", async () => {
  const owner = await Owner.at("custodians");
  const [stolen, second] = [await owner.open(), makeRoot("custodians")];
  await stolen.slots.add(owner.root, drawPasskey()(), "Phone");
  const readAsAccomplice = await shareWithAccomplice(stolen);
  await stolen.changeRoot(second);
  await owner.person.loseLogin();

  expect(await lockOut({ vault: await owner.person.vaultOptions(), root: owner.root })).toMatchObject({ isSharingEnded: true });

  await expect(readAsAccomplice()).rejects.toMatchObject({ failure: "grantEnded" });
  expect(await (await owner.open(second)).slots.list()).toHaveLength(1);

  // The Change that settles the root also withdraws the paused grants.
  await (await owner.open()).settleRoot(owner.root);
  await expect(readAsAccomplice()).rejects.toMatchObject({ failure: "grantEnded" });
  await expect(owner.open(second)).rejects.toMatchObject({ failure: "wrongRoot" });
});

test("Theft_OnANewDeviceWhileACustodianIsDown_EndsTheSharingWithTheSecretAndAsksForNoNewOne", async () => {
  const owner = await Owner.at("custodians");
  const walker = new Walker(owner);
  walker.line.cut(NODES.slice(-1));

  await expect(walker.walk()).rejects.toMatchObject({ obstacle: "nodesMissing" });

  expect([walker.asked, walker.lockOut?.isSharingEnded]).toEqual([["present secret"], true]);
  expect(await (await owner.open()).shares.list()).toMatchObject([{ withdrawn: expect.any(Date) }]);
});

test.each([NODES.at(-1)!, VAULT])("Theft_WhereOneServerHasNotEndedTheLogins_DepositsNothing: %s", async (server) => {
  const walker = new Walker(await Owner.at("custodians"));
  walker.line.cut([server], "EndLogins");

  await expect(walker.walk()).rejects.toMatchObject({ obstacle: "nodesMissing", missing: [server] });

  expect(walker.line.sent("Prepare")).toEqual([]);
});

test("Theft_WithoutAVault_ReplacesOnlyTheKeyAndHandsItOverWhileTheFormerOneIsThere", async () => {
  const [person, root, newKey] = [new Person(), randomBytes(20), randomBytes(20)];
  const custody = await person.custody();
  await custody.enroll(root, SECRET);
  const walker = new Walker({ person, root, holder: "custodians" });
  let seen: unknown;

  await walker.walk({
    vault: undefined,
    newKey,
    useNewKey: async (key) => void (seen = [key.slice(), (await custody.describe()).leftovers.length]),
  });

  expect([seen, walker.asked]).toEqual([
    [newKey, 1],
    ["present secret", "require former key", "new secret"],
  ]);
  expect(await custody.recover(NEW_SECRET)).toMatchObject({ privateKey: newKey, leftovers: [] });
});

test("Theft_OfAKeyThatNoClientMade_StopsUnlessThePersonSavesItAndKeepsNoOwnerKey", async () => {
  const owner = await Owner.at("custodians", randomBytes(32));
  const walker = new Walker(owner);

  await expect(walker.walk({}, { saveKey: () => false })).rejects.toMatchObject({ obstacle: "declined" });
  await expect(walker.walk({}, { secret: () => SECRET })).rejects.toThrow("should differ");
  expect((await owner.open()).isRootChanging).toBe(false);

  const root = await walker.walk({ newKey: randomBytes(32) });
  await owner.expectSafe(NEW_SECRET);
  expect(await canChangeForgottenSecret({ custodians: await owner.person.custody(), vault: await owner.person.vaultOptions(), root })).toBe(
    false,
  );
});

test("Theft_WhoseNewRecordDoesNotStandAlone_OffersTheNewKey", async () => {
  const owner = await Owner.at("custodians");
  const walker = new Walker(owner);
  walker.line.cut(NODES.slice(0, realm.set.threshold), "Retire");

  await expect(walker.walk()).rejects.toMatchObject({ obstacle: "nodesMissing" });

  await owner.expectReplacedBy(walker.files.new!);
  await finish(owner, "new");
});

// walk.served.test.ts has the other points.
test.each([
  ["Change 2", 1, "former"],
  ["Deposit", realm.set.threshold, "new"],
] as const)("Walk_BrokenOffAt %s, which reached %i_EndsWithThe %s secret", async (point, reached, secret) => {
  await finish(await brokenOff(point, reached), secret);
});

test("Walk_WhoseTagIsNotBelieved_ReplacesTheTaggedKeyToo", async () => {
  const owner = await brokenOff("Change 3");
  const walker = withSecret(owner, "new");

  await expect(walker.walk({}, { isOwnWalk: undefined, giveUpOthers: undefined })).rejects.toMatchObject({ obstacle: "declined" });
  await walker.walk({}, { isOwnWalk: () => false });

  await owner.expectSafe(THIRD_SECRET);
  await expect(owner.person.recover(NEW_SECRET)).rejects.toMatchObject({ name: "WrongSecretError" });
});
