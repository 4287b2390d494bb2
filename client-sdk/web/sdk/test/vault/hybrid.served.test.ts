import { expect, test } from "vitest";
import { randomBytes } from "../../src/base/bytes.js";
import { VaultClient } from "../../src/entries/vault.js";
import { VAULT } from "../harness/line.js";
import { User } from "../harness/user.js";
import { opened } from "./opened.js";
import { contactFileBy, friends, linkBy, meet, publishForeignKey, record, sharedText, WORDS } from "./people.js";

test("HybridShare_AfterTheKeyIsRemovedAndAllKeysAreNew_StaysReadable", async () => {
  const { anna, ben, toBen, share } = await friends();
  await ben.vault.hybridKey.publish();
  expect(await share()).toMatchObject({ isHybrid: true });

  await ben.vault.hybridKey.remove();
  await ben.vault.replaceKeys();

  expect(await ben.vault.shares.sharedWithMe()).toMatchObject([{ isHybrid: true }]);
  expect(await sharedText(ben.vault)).toBe("1 Mill Lane");
  await meet(anna, "Ben", ben);
  const allowDowngrade = () => true;
  expect(await share(await anna.reopen(undefined, { allowDowngrade }))).toMatchObject({ isHybrid: false });
  const strict = await anna.reopen(undefined, { requireHybridKey: true, allowDowngrade });
  for (const send of [() => share(strict), () => strict.asks.ask(toBen, "name", WORDS), () => strict.contacts.introduce(toBen)]) {
    await expect(send()).rejects.toMatchObject({ failure: "refused", cause: "noHybridKey" });
  }
});

test("HybridKey_FromBeforeNewKeys_HasASuccessorAndCountsForNothing", async () => {
  const { anna, ben, toAnna, toBen, share } = await friends();
  await ben.vault.hybridKey.publish();
  const [former] = await record(anna.line, "GetKeys", share);
  const number = (await anna.vault.contacts.introduce(toBen))!;
  await ben.vault.refresh();
  expect(await ben.vault.contacts.invitationOf(number)).toBe(await anna.vault.contacts.invitation());

  await ben.vault.replaceKeys();

  await expect(ben.vault.contacts.invitationOf(number)).rejects.toThrow("none has this one");
  expect(await ben.vault.contacts.isKnownTo(toAnna)).toBe(false);
  await meet(anna, "Ben", ben);
  expect(await share()).toMatchObject({ isHybrid: true });
  anna.line.lie([VAULT], "GetKeys", (answer) => (answer.hybridKey = former.hybridKey));
  await expect(share()).rejects.toMatchObject({ failure: "untrustworthy" });
});

test("PublishHybridKey_IfNew_LeavesAnOlderAccountAlone", async () => {
  const { reopen } = await opened({ publishHybridKey: false });
  const isPublishedBy = async (vault: Promise<VaultClient>) => (await vault).hybridKey.isPublished();

  expect(await isPublishedBy(VaultClient.open(randomBytes(32), new User().vaultOptions()))).toBe(true);
  expect(await isPublishedBy(reopen())).toBe(false);
  expect(await isPublishedBy(reopen(undefined, { publishHybridKey: true }))).toBe(true);
});

test("HybridKey_Foreign_IsNotCalledPublished_AndIsReplacedOrRemoved", async () => {
  const { user, root, vault, reopen } = await opened();
  const publishedAndSignedAfter = async (repair: () => Promise<unknown>) => {
    await publishForeignKey(root, user.vaultOptions());
    expect(await vault.hybridKey.isPublished()).toBe(false);
    await repair();
    return [await vault.hybridKey.isPublished(), (await vault.hybridKey.findSlot()) !== undefined];
  };

  expect(await publishedAndSignedAfter(() => vault.hybridKey.remove())).toEqual([false, false]);
  expect(await publishedAndSignedAfter(() => vault.hybridKey.publish())).toEqual([true, true]);
  expect(await publishedAndSignedAfter(() => reopen(root, { publishHybridKey: true }))).toEqual([true, true]);
  expect(await publishedAndSignedAfter(() => vault.replaceKeys())).toEqual([true, true]);
});

test("Received_AShareForAForeignHybridKey_IsUnreadableUntilItIsWithdrawn", async () => {
  const { anna, ben, toAnna, share } = await friends();
  await publishForeignKey(ben.root, ben.user.vaultOptions());

  const { id } = await share();

  expect(await ben.vault.shares.received()).toEqual({ items: [], unreadableFrom: [toAnna] });
  await anna.vault.shares.withdraw(id);
  expect(await ben.vault.shares.received()).toEqual({ items: [], unreadableFrom: [] });
});

test("Sending_VaultWithholdsTheKeyAfterAHybridShare_NeedsTheAppsConsentOnEveryDevice", async () => {
  const { anna, ben, toBen, address, share } = await friends();
  const asked: unknown[] = [];
  let isAllowed = false;
  const device = await anna.reopen(undefined, {
    store: undefined,
    allowDowngrade: (reader) => asked.push(reader) > 0 && isAllowed,
    fetchContactFile: async () => ({ status: 200, body: await contactFileBy(ben) }),
  });
  await share(device);
  await ben.vault.hybridKey.publish();
  await anna.vault.shares.withdraw((await share()).id);
  expect(asked).toEqual([]);

  anna.line.lie([VAULT], "GetKeys", (answer) => (answer.hybridKey = ""));

  const answer = async () => device.requests.answer(await device.requests.open(await linkBy(ben)), [address, null, address]);
  for (const send of [() => share(device), answer, () => device.asks.ask(toBen, "name", WORDS), () => device.contacts.introduce(toBen)]) {
    await expect(send()).rejects.toMatchObject({ failure: "refused", cause: "noHybridKey" });
  }
  expect(asked[0]).toEqual(toBen);
  await expect(share(), "without the option").rejects.toMatchObject({ failure: "refused", cause: "noHybridKey" });
  expect(await ben.vault.shares.sharedWithMe()).toHaveLength(2);
  isAllowed = true;
  expect(await share(device)).toMatchObject({ isHybrid: false });
});
