import { expect, test } from "vitest";
import { randomBytes } from "../../src/base/bytes.js";
import { VaultClient } from "../../src/entries/vault.js";
import { VAULT } from "../harness/line.js";
import { User } from "../harness/user.js";
import { opened } from "./opened.js";
import { friends, meet, record, sharedText, WORDS } from "./people.js";

test("HybridShare_AfterTheKeyIsRemovedAndAllKeysAreNew_StaysReadable", async () => {
  const { anna, ben, toBen, share } = await friends();
  await ben.vault.hybridKey.publish();
  expect(await share()).toMatchObject({ isHybrid: true });

  await ben.vault.hybridKey.remove();
  await ben.vault.replaceKeys();

  expect(await ben.vault.shares.sharedWithMe()).toMatchObject([{ isHybrid: true }]);
  expect(await sharedText(ben.vault)).toBe("1 Mill Lane");
  await meet(anna, "Ben", ben);
  expect(await share()).toMatchObject({ isHybrid: false });
  const strict = await anna.reopen(undefined, { requireHybridKey: true });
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
  const { reopen } = await opened();
  const isPublishedBy = async (vault: Promise<VaultClient>) => (await vault).hybridKey.isPublished();

  expect(await isPublishedBy(VaultClient.open(randomBytes(32), new User().vaultOptions({ publishHybridKey: "ifNew" })))).toBe(true);
  expect(await isPublishedBy(reopen(undefined, { publishHybridKey: "ifNew" }))).toBe(false);
  expect(await isPublishedBy(reopen(undefined, { publishHybridKey: true }))).toBe(true);
});
