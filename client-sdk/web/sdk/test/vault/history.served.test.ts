import { beforeAll, expect, test } from "vitest";
import type { VaultHistory, VaultShare } from "../../src/entries/vault.js";
import { Line, VAULT } from "../harness/line.js";
import { eventually, LIES, VAULT_KEYS } from "../harness/logs.js";
import { friends, sharedText } from "./people.js";

let people: Awaited<ReturnType<typeof friends>>;
let shares: VaultShare[];
let foreign: object;
let line: Line;
let history: () => Promise<VaultHistory>;

/** Ben reads Anna's address. She withdraws it, and shares it again. */
beforeAll(async () => {
  people = await friends();
  const { anna, ben, share } = people;
  const first = await share();
  await sharedText(ben.vault);
  await anna.vault.shares.withdraw(first.id);
  shares = [first, await share()];

  line = new Line();
  const device = await anna.reopen(undefined, { fetch: line.fetch, logKeys: VAULT_KEYS });
  history = () => device.history().finally(() => line.repair());
  await eventually(history, ({ events }) => events.some(({ grants }) => grants.includes(shares[1]!.id)));
  ben.line.lie([VAULT], "History", (page) => (foreign = page));
  await ben.vault.history();
});

test("History_ShareWasRead_NamesTheItemTheReaderAndTheGrant", async () => {
  const [first, second] = shares.map(({ id }) => id);
  const about = { item: people.address, other: people.toBen };

  const { events, ...rest } = await history();

  expect(events.slice(0, 5)).toMatchObject([
    { event: "granted", ...about, grants: [second] },
    { event: "withdrawn", ...about, grants: [first] },
    { event: "read", ...about, grants: [first], isOwnReading: false },
    { event: "granted", ...about, grants: [first], isOwnReading: undefined },
    { event: "put", item: people.address, other: undefined, grants: [] },
  ]);
  expect(events.at(-1)).toMatchObject({ event: "keysChanged", attribute: undefined });
  expect(rest).toEqual({ lastRead: new Map([[first, events[2]!.time]]), isSigned: true, isCutOff: false });
});

test("History_OfTheReaderWithoutKeys_HasHisReadingAndIsNotSigned", async () => {
  const { events, isSigned } = await people.ben.vault.history();

  expect([events[0], isSigned]).toMatchObject([{ event: "read", attribute: people.address.id, isOwnReading: true }, false]);
});

test("History_PagesOfTwoEntries_GiveTheSameEvents", async () => {
  const whole = await history();
  line.lie([VAULT], "History", (page) => page.entries.splice(2));

  expect(await history()).toEqual(whole);
});

test.each<(typeof LIES)[number]>([...LIES, ["hides the oldest entry", /an entry is missing$/, (page) => page.entries.pop()]])(
  "History_VaultLies_IsRefused: it %s",
  async (_, fault, lie) => {
    line.lie([VAULT], "History", (page) => lie(page, foreign, VAULT));

    await expect(history()).rejects.toMatchObject({ failure: "untrustworthy", message: expect.stringMatching(fault) });
  },
);
