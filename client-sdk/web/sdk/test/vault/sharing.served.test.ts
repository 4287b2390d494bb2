import { expect, test } from "vitest";
import { linkOf } from "../../src/vault/formats/invitation.js";
import { hashOf } from "../../src/vault/formats/forms.js";
import { VAULT } from "../harness/line.js";
import { opened } from "./opened.js";
import { contactFileBy, friends, meet, partsOf, sharedText, tomorrow, userOf, WORDS } from "./people.js";

test("Share_WithAContact_IsReadUntilItIsWithdrawn", async () => {
  const { anna, ben, toBen, toAnna, address } = await friends();
  const [words, until] = [{ ...WORDS, keptUntil: tomorrow(), place: "Wales", withdraw: "by mail", language: "cy" }, tomorrow()];
  expect(await ben.vault.contacts.isKnownTo(toAnna)).toBe(false);
  expect(await ben.vault.contacts.identify(await anna.vault.contacts.invitation())).toEqual(toAnna);

  const share = await anna.vault.shares.share(address, toBen, words, until);
  await anna.vault.putVersion(address.id, "2 New Road", { name: "Address" });

  expect(share).toMatchObject({ attribute: address.id, version: 1, reader: toBen, until, consent: words, withdrawn: undefined });
  expect(await (await anna.otherDevice()).shares.list()).toEqual([share]);
  const [item] = await ben.vault.shares.sharedWithMe();
  expect(item).toMatchObject({ id: share.id, owner: toAnna, until, consent: words, isWithdrawn: false });
  const { card, data } = await ben.vault.shares.getShared(item!);
  expect([card, await data.text(), await ben.vault.contacts.isKnownTo(toAnna)]).toEqual([address.card, "1 Mill Lane", true]);

  await anna.vault.shares.withdraw(share.id);
  await anna.vault.shares.withdraw(share.id);

  expect(await anna.vault.shares.list()).toMatchObject([{ withdrawn: expect.any(Date) }]);
  expect(await ben.vault.shares.sharedWithMe()).toMatchObject([{ isWithdrawn: true }]);
  await expect(ben.vault.shares.getShared(item!)).rejects.toMatchObject({ failure: "grantEnded" });
});

test("AddAndShare_BadInput_NamesItAndStoresNothing", async () => {
  const { anna, ben, toBen, address } = await friends();
  const { contacts, shares, asks } = anna.vault;
  const [link, changes] = [await ben.vault.contacts.invitation(), anna.line.sent("Change").length];
  const invitation = { vault: VAULT, ...userOf(ben), signing: hashOf("another key") };

  await expect(contacts.add(" ", link)).rejects.toMatchObject({ field: "name" });
  await expect(contacts.rename(toBen, "x".repeat(1001))).rejects.toMatchObject({ field: "name" });
  await expect(contacts.add("Me", await contacts.invitation())).rejects.toThrow(/your own/);
  await expect(contacts.add("Ben", linkOf({ ...invitation, vault: "other" }))).rejects.toMatchObject({ cause: "otherVault" });
  await expect(contacts.add("Ben", linkOf(invitation))).rejects.toMatchObject({ cause: "contactKeysDiffer" });
  await expect(contacts.add("Ben", linkOf({ ...invitation, sub: "nobody" }))).rejects.toMatchObject({ failure: "notFound" });
  await expect(shares.share(address, toBen, { ...WORDS, purpose: "" }, tomorrow())).rejects.toMatchObject({ field: "consent.purpose" });
  await expect(shares.share(address, toBen, WORDS, new Date(1))).rejects.toThrow(/until/);
  await expect(shares.share(address, toBen, WORDS, new Date(NaN))).rejects.toThrow(/until/);
  await expect(shares.share({ ...address, version: 2 }, toBen, WORDS, tomorrow())).rejects.toMatchObject({ failure: "notFound" });
  await expect(shares.share(address, { ...toBen, subject: "nobody" }, WORDS, tomorrow())).rejects.toMatchObject({ failure: "notFound" });
  await expect(shares.withdraw("unknown")).rejects.toMatchObject({ failure: "notFound" });
  await expect(asks.ask(toBen, "", WORDS)).rejects.toMatchObject({ field: "ask.kind" });

  expect([anna.line.sent("Change").length, await contacts.list()]).toEqual([changes, [toBen]]);
});

test("RemoveContact_WithAGrant_EndsItAndAnotherDeviceSharesNoMore", async () => {
  const { anna, ben, toBen, share } = await friends();
  await share();
  const other = await anna.otherDevice();
  expect([await anna.vault.contacts.rename(toBen, "Benjamin")]).toEqual(await anna.vault.contacts.list());

  await anna.vault.contacts.remove(toBen);

  await expect(share(other)).rejects.toMatchObject({ failure: "notFound" });
  expect(await other.shares.list()).toMatchObject([{ reader: { name: "" }, withdrawn: expect.any(Date) }]);
  await expect(sharedText(ben.vault)).rejects.toMatchObject({ failure: "grantEnded" });
});

test("ReplaceKeys_WithGrantsAndContacts_EndsTheGrantsAndWantsEachContactConfirmed", async () => {
  const { anna, ben, toBen, toAnna, address, share } = await friends();
  const toCarl = await meet(anna, "Carl", await opened());
  await share();
  await ben.vault.shares.share(await ben.vault.put("from Ben", { name: "Note" }), toAnna, WORDS, tomorrow());
  const other = await anna.otherDevice();

  await anna.vault.replaceKeys();

  await expect(share(other)).rejects.toMatchObject({ failure: "unconfirmed" });
  expect(await other.shares.list()).toMatchObject([{ consent: WORDS, withdrawn: expect.any(Date) }]);
  expect(await sharedText(anna.vault)).toBe("from Ben");
  await expect(ben.vault.asks.ask(toAnna, "address", WORDS)).rejects.toMatchObject({ cause: "contactKeysDiffer" });
  const toCharles = await anna.vault.contacts.rename(toCarl, "Charles");
  expect(await anna.vault.contacts.unconfirmed()).toEqual([toBen, toCharles]);

  await anna.vault.contacts.add("Ben", await contactFileBy(ben));
  await anna.vault.contacts.rename(toBen, "Benjamin");
  await meet(ben, "Anna", anna);

  await share(await anna.otherDevice());
  await expect(anna.vault.shares.share(address, toCarl, WORDS, tomorrow())).rejects.toMatchObject({ failure: "unconfirmed" });
  expect(await ben.vault.shares.sharedWithMe()).toMatchObject([{ isWithdrawn: false }, { isWithdrawn: true }]);
  expect(await sharedText(ben.vault)).toBe("1 Mill Lane");

  anna.line.lieInStream([VAULT], "Open", (messages) =>
    messages.splice(
      messages.findIndex(({ part }) => part.case === "confirmations"),
      1,
    ),
  );
  expect(await (await anna.reopen(undefined, { store: undefined })).contacts.unconfirmed()).toHaveLength(2);
});

test("Share_AnotherDeviceTookNewKeysOfTheContact_SharesNothing", async () => {
  const { anna, ben, share } = await friends();
  const other = await anna.otherDevice();
  // The contact replaces the keys just after this device has read the old ones.
  anna.line.on([VAULT], "Change", async (_, send) => {
    anna.line.repair();
    await ben.vault.replaceKeys();
    await other.contacts.add("Ben", await ben.vault.contacts.invitation());
    return send();
  });

  await expect(share()).rejects.toMatchObject({ failure: "outdated" });
  expect(await anna.vault.shares.list()).toEqual([]);
});

test("SharedWithMe_InPagesThatOverlap_HasEachGrantOnce", async () => {
  const { ben, share } = await friends();
  const ids = [(await share()).id, (await share()).id, (await share()).id].reverse();
  let all: any[] = [];
  let page = 0;
  ben.line.lieInStream([VAULT], "Open", (messages) => {
    if (partsOf(messages, "state")[0].grants > 0n) {
      all = page === 0 ? messages.filter(({ part }) => part.case === "grant") : all;
      messages.splice(1, Infinity, ...all.slice(page, ++page + 1));
    }
  });

  expect((await ben.vault.shares.sharedWithMe()).map(({ id }) => id)).toEqual(ids);
  expect(page).toBe(2);
});

test("Asks_AnsweredOrDeclined_AreGoneOnEveryDevice", async () => {
  const { anna, ben, toBen, toAnna, address } = await friends();
  const stranger = await opened();
  await stranger.vault.asks.ask(await meet(stranger, "Anna", anna), "passport", WORDS);
  for (const kind of ["address", "salary"]) {
    await ben.vault.asks.ask(toAnna, kind, WORDS);
  }
  await anna.vault.refresh();
  const [first, second, ...more] = await anna.vault.asks.list();
  expect([first, second, more]).toMatchObject([{ from: toBen, kind: "address", consent: WORDS }, { kind: "salary" }, []]);

  anna.line.cut([VAULT], "Dismiss");
  expect(await anna.vault.asks.answer(first!, address, tomorrow())).toMatchObject({ consent: WORDS });
  await expect(anna.vault.asks.decline(second!)).rejects.toMatchObject({ failure: "unavailable" });
  expect(await anna.vault.asks.list()).toEqual([second]);
  anna.line.repair();
  await anna.vault.asks.decline(second!);

  expect([await anna.vault.asks.list(), await (await anna.otherDevice()).asks.list()]).toEqual([[], []]);
  expect(await sharedText(ben.vault)).toBe("1 Mill Lane");
});

test("AddOrOpen_ObjectInPlaceOfAText_NamesTheArgument", async () => {
  const { vault } = await opened();

  await expect(vault.contacts.add("Ben", { v: 1 } as never)).rejects.toMatchObject({ field: "invitation" });
  await expect(vault.requests.open(new URL("https://app.example/") as never)).rejects.toMatchObject({ field: "link" });
});

test("GetShared_AbortedAtItsCard_TellsTheSizeAndTakesNoContent", async () => {
  const { ben, share } = await friends();
  await share();
  const [item] = await ben.vault.shares.sharedWithMe();
  const [stop, told] = [new AbortController(), new Array<unknown>()];

  const reading = ben.vault.shares.getShared(item!, {
    signal: stop.signal,
    progress: (step) => told.push(step),
    onCard: ({ name }, size) => (told.push(name, size), stop.abort()),
  });

  await expect(reading).rejects.toMatchObject({ name: "AbortError" });
  expect(told).toEqual(["Address", 11]);
});
