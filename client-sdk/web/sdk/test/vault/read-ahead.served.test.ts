import { expect, test } from "vitest";
import { VaultClient } from "../../src/entries/vault.js";
import { Line, VAULT } from "../harness/line.js";
import { memoryStore, namesIn, opened } from "./opened.js";

/** A vault with one item, and a new device that has read ahead. `sent` has the number of Changes in each answer to that device. */
async function afterReadingAhead(lie?: (messages: any[]) => void) {
  const { vault, user, root } = await opened();
  await vault.put("1 Mill Lane", { name: "Address" });
  const [line, sent] = [new Line(), new Array<number>()];
  const options = user.vaultOptions({ fetch: line.fetch, store: memoryStore() });
  const readAhead = VaultClient.readAhead(options);
  await new Promise<void>((resolve) =>
    line.lieInStream([VAULT], "Open", (messages) => {
      sent.push(messages.filter(({ part }) => part.case === "change").length);
      lie?.(messages);
      resolve();
    }),
  );
  return { vault, root, options, sent, open: () => VaultClient.open(root, { ...options, readAhead }) };
}

test("Open_AfterReadingAhead_AsksOnlyForThePresentState", async () => {
  const { options, sent, open } = await afterReadingAhead();
  const resetTime = await VaultClient.reset(options);

  const device = await open();

  expect([namesIn(device), device.resetTime, sent]).toEqual([["Address"], resetTime, [2, 0]]);
});

test("Open_AnotherDeviceStoresAfterReadingAhead_ShowsThatToo", async () => {
  const { vault, open } = await afterReadingAhead();
  await vault.put("1990-04-17", { name: "Birthday" });

  expect(namesIn(await open())).toEqual(["Address", "Birthday"]);
});

test("Open_TheVaultLeftObjectsOutWhenReadAhead_IsRefused", async () => {
  const { open } = await afterReadingAhead((messages) => messages[2]?.part.value.objects.pop());

  await expect(open()).rejects.toMatchObject({ failure: "untrustworthy" });
});

test("Open_ReadingAheadHasFailed_AsksAgain", async () => {
  const { user, root } = await opened();
  let fail!: () => void;
  const failed = new Promise<void>((resolve) => (fail = resolve));
  const readAhead = VaultClient.readAhead(user.vaultOptions({ token: () => (fail(), Promise.reject(new Error("no login"))) }));
  await failed;
  await new Promise(setImmediate);

  expect((await VaultClient.open(root, user.vaultOptions({ readAhead, createAccount: false }))).list()).toEqual([]);
});

test("Open_ReadingAheadFailsMeanwhile_AsksAgain", async () => {
  const { user, root } = await opened();
  let fail!: (reason: Error) => void;
  const token = new Promise<string>((_, reject) => (fail = reject));
  const readAhead = VaultClient.readAhead(user.vaultOptions({ token: () => token }));
  const take = readAhead.take.bind(readAhead);
  readAhead.take = () => (fail(new Error("no login")), take());

  expect((await VaultClient.open(root, user.vaultOptions({ readAhead, createAccount: false }))).list()).toEqual([]);
});

test("ReadAhead_OnAKnownDevice_FetchesNothing", async () => {
  const { root, options, sent, open } = await afterReadingAhead();
  await open();

  await VaultClient.open(root, { ...options, readAhead: VaultClient.readAhead(options) });

  expect(sent).toEqual([2, 0, 0]);
});
