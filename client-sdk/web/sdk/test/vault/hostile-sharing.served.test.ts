// Stage: web-rest
/** The vault is real, and the line changes its answers about contacts, grants and asks. */
import { create, fromBinary } from "@bufbuild/protobuf";
import { afterEach, beforeAll, expect, test } from "vitest";
import { fromBase64Url } from "../../src/base/base64.js";
import { bytesOf, concat, labelled, u32, u8, unshared } from "../../src/base/bytes.js";
import { AppliedChangeSchema, ChangeRequestSchema } from "../../src/generated/custodian/vault/v1/vault_pb.js";
import { asks } from "../../src/vault/formats/ask.js";
import { hashOf } from "../../src/vault/formats/forms.js";
import { grants } from "../../src/vault/formats/grant.js";
import { openPadded, sealPadded } from "../../src/vault/formats/jose.js";
import { accountKeys, readingKeysOf } from "../../src/vault/formats/keyring.js";
import { drawPoint, publicOf } from "../../src/vault/formats/keys.js";
import { VAULT } from "../harness/line.js";
import { friends, keyringOf, meet, partsOf, record, sharedText, tomorrow, userOf, WORDS } from "./people.js";

const UNTRUSTWORTHY = { failure: "untrustworthy" };

let two: Awaited<ReturnType<typeof friends>>;

beforeAll(async () => {
  two = await friends();
  const { anna, ben, toBen, toAnna, share } = two;
  await anna.vault.shares.share(await anna.vault.put("other", { name: "Other" }), toBen, { ...WORDS, purpose: "any" }, tomorrow());
  await share();
  await ben.vault.asks.ask(toAnna, "address", WORDS);
});

afterEach(() => [two.anna, two.ben].forEach(({ line }) => line.repair()));

test("Share_WithKeysThatTheVaultPutInBetween_IsRefused", async () => {
  const { anna, ben, share } = two;
  const key = drawPoint();
  const own = { v: 1 as const, vault: VAULT, ...userOf(ben), counter: 9, signing: publicOf(key), reading: [publicOf(key)] };
  const forged = [own, { ...own, signing: publicOf((await keyringOf(ben)).signing) }];
  for (const keys of await Promise.all(forged.map((keys) => accountKeys.sign(keys, key)))) {
    anna.line.repair();
    anna.line.lie([VAULT], "GetKeys", (answer) => (answer.keys = keys));

    await expect(share()).rejects.toMatchObject(UNTRUSTWORTHY);
    await expect(meet(anna, "Ben", ben)).rejects.toMatchObject(UNTRUSTWORTHY);
  }
});

test("Share_WithOlderKeysThanTheDeviceSaw_IsRefused", async () => {
  const { anna, ben, toBen, share } = await friends();
  const { signing } = await keyringOf(ben);
  anna.line.lieInStream([VAULT], "GetKeys", async ([answer]) => {
    answer.keys = await accountKeys.sign({ ...accountKeys.readUnverified(answer.keys), counter: 2 }, signing);
  });
  await anna.vault.asks.ask(toBen, "address", WORDS);
  anna.line.repair();

  await expect(share()).rejects.toThrow(/keys.counter/);
  await expect(meet(anna, "Ben", ben)).rejects.toThrow(/keys.counter/);

  // A thief could have stored that counter.
  await anna.vault.replaceKeys();
  await meet(anna, "Ben", ben);
  expect(await share()).toMatchObject({ reader: toBen });
});

test("Share_WithAnotherItemsKeyFromTheVault_IsRefused", async () => {
  const { anna, share } = two;
  const [other] = await record(anna.line, "Read", () => anna.vault.get(anna.vault.list()[1]!.id));
  anna.line.lieInStream([VAULT], "Read", ([start]) => (start.part.value.key = other.part.value.key));

  await expect(share()).rejects.toMatchObject(UNTRUSTWORTHY);
});

test.each<[string, (newest: any, other: any) => unknown]>([
  ["another key signed", async (newest) => (newest.grant = await grants.sign(grants.readUnverified(newest.grant), drawPoint()))],
  [
    "is for somebody else",
    async (newest) => {
      const grant = grants.readUnverified(newest.grant);
      newest.grant = await grants.sign({ ...grant, reader: { ...grant.reader, sub: "carl" } }, (await keyringOf(two.anna)).signing);
    },
  ],
  ["has another grant's consent", (newest, other) => (newest.consent = other.consent)],
  ["is no grant", (newest) => (newest.grant = "text")],
])("SharedWithMe_WithAFalseGrant_LeavesItOut: it %s", async (_, lie) => {
  two.ben.line.lieInStream([VAULT], "Open", (messages) => {
    const [newest, other] = partsOf(messages, "grant");
    return newest && lie(newest, other);
  });

  expect(await two.ben.vault.shares.sharedWithMe()).toMatchObject([{ consent: { purpose: "any" } }]);
});

test("SharedWithMe_GrantOfAFormerKeyShownInForce_IsNeitherListedNorRead", async () => {
  const { anna, ben, share } = await friends();
  await share();
  const [before] = await ben.vault.shares.sharedWithMe();
  await anna.vault.replaceKeys();
  await meet(ben, "Anna", anna);
  ben.line.lieInStream([VAULT], "Open", (messages) => partsOf(messages, "grant").forEach((grant) => (grant.withdrawal = "")));

  expect(await ben.vault.shares.sharedWithMe()).toEqual([]);
  await expect(ben.vault.shares.getShared(before!)).rejects.toMatchObject({ failure: "grantEnded" });
  expect(ben.line.sent("Read")).toEqual([]);
});

test("GetShared_OfAGrantThatTheVaultCallsWithdrawn_IsRefused", async () => {
  two.ben.line.lieInStream([VAULT], "Open", (messages) => partsOf(messages, "grant").forEach((grant) => (grant.withdrawal = "text")));

  await expect(sharedText(two.ben.vault)).rejects.toMatchObject({ failure: "grantEnded" });
});

test.each<[string, (messages: any[], other: any[]) => unknown]>([
  ["another item", (messages, other) => messages.splice(0, Infinity, ...other)],
  ["another key", ([start], [other]) => (start.part.value.key = other.part.value.key)],
  ["another card", ([start], [other]) => (start.part.value.card = other.part.value.card)],
  ["another manifest", ([start], [other]) => (start.part.value.manifest = other.part.value.manifest)],
  ["a changed byte", ([, data]) => (data.part.value[50] ^= 1)],
])("GetShared_VaultLies_IsRefused: it sends %s", async (_, lie) => {
  const { line, vault } = two.ben;
  const [item, otherItem] = await vault.shares.sharedWithMe();
  const other = await record(line, "Read", () => vault.shares.getShared(otherItem!));
  line.lieInStream([VAULT], "Read", (messages) => lie(messages, other));

  await expect(vault.shares.getShared(item!)).rejects.toMatchObject(UNTRUSTWORTHY);
});

test("Asks_SignedByAnotherKeyOrForSomebodyElse_AreLeftOut", async () => {
  const { anna, ben } = two;
  const [keyring, { signing }] = [await keyringOf(anna), await keyringOf(ben)];
  const { reading } = keyring;
  anna.line.lieInStream([VAULT], "Open", async (messages) => {
    const message = messages.find(({ part }) => part.case === "ask");
    const opened = await openPadded("ask", message.part.value.ask, readingKeysOf(keyring, VAULT));
    const ask = asks.readUnverified(new TextDecoder().decode(opened));
    for (const jws of [await asks.sign(ask, drawPoint()), await asks.sign({ ...ask, owner: userOf(ben) }, signing), "text"]) {
      const value = { ...message.part.value, ask: await sealPadded("ask", bytesOf(jws), reading[0]!) };
      messages.push({ ...message, part: { case: "ask", value } });
    }
  });

  await anna.vault.refresh();

  expect(await anna.vault.asks.list()).toHaveLength(1);
});

test("Open_BackupBringsAWithdrawnGrantBack_WithdrawsItAgain", async () => {
  const { anna, ben, share } = await friends();
  const { id } = await share();
  // The device sees its withdrawal applied, and the real vault stays as a backup from before would have it.
  const success = concat(u8(0), u32(0), u8(0x80), labelled("", "grpc-status: 0\r\n"));
  const device = await anna.reopen(undefined, {
    fetch: async (url, request) => {
      if (!String(url).endsWith("/Change")) {
        return anna.line.fetch(url, request);
      }
      const { change, objects } = fromBinary(ChangeRequestSchema, (request!.body as Uint8Array).subarray(5));
      anna.line.lieInStream([VAULT], "Open", (messages) => {
        const state = messages[0].part.value;
        Object.assign(state, { counter: state.counter + 1n, change: fromBase64Url(hashOf(change)) });
        messages.push({ ...messages[0], part: { case: "change", value: create(AppliedChangeSchema, { change, objects }) } });
      });
      return new Response(unshared(success), { headers: { "content-type": "application/grpc-web" } });
    },
  });
  await device.shares.withdraw(id);
  anna.line.repair();
  expect(await sharedText(ben.vault)).toBe("1 Mill Lane");

  await expect(anna.reopen()).rejects.toMatchObject(UNTRUSTWORTHY);
  const restored = await anna.reopen(undefined, { discardStore: true });

  expect(await restored.shares.list()).toMatchObject([{ id, withdrawn: expect.any(Date) }]);
  expect(await ben.vault.shares.sharedWithMe()).toMatchObject([{ isWithdrawn: true }]);
});
