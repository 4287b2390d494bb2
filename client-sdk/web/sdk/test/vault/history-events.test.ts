import { expect, test } from "vitest";
import type { VaultEntry } from "../../src/log/entry.js";
import { describeEntries, lastReadings } from "../../src/vault/history/events.js";

const VERSION = { attribute: "passport", version: 1 };

/** The grants a and b are Ben's, and c is Cleo's. All are of the user's passport. The grant b ends at the time 5. */
const state: any = {
  versions: [{ ...VERSION, about: { name: "Passport", type: "image/png", size: 1, changed: 0 } }],
  given: [..."abc"].map((id) => ({
    item: { grant: `+${id}` },
    withdrawal: `-${id}`,
    grant: { id, until: id === "b" ? 5 : 100, reader: { sub: id === "c" ? "Cleo" : "Ben" } },
  })),
};

/** @param log Oldest first, a millisecond apart: +a is a grant, -a its withdrawal, and a name is a reading with that other side. */
function eventsOf(log: string, isCutOff = false) {
  const entries = log.split(" ").map((signed, ms) => {
    const event = signed[0] === "+" ? "granted" : signed[0] === "-" ? "withdrawn" : "read";
    const other = event === "read" ? signed : signed[1] === "c" ? "Cleo" : "Ben";
    return { ...VERSION, ms, event, signed, other } as VaultEntry;
  });
  return describeEntries(entries.reverse(), isCutOff, state, ({ sub }) => ({ name: sub, issuer: "", subject: sub }));
}

test.each([
  ["+a Ben Ben", { a: 2 }],
  ["+a +c Ben", { a: 2 }],
  ["+a Ben +b", { a: 1 }],
  ["+a +b Ben", { a: 2, b: 2 }],
  ["+a +b Ben -a Ben", { a: 2, b: 4 }],
  ["+a +b +c Cleo Ben Ben", { a: 5, b: 4, c: 3 }],
  ["+a -a +unknown Ben", {}],
])("LastRead_SeveralGrantsOfOneVersion_CountsThoseInForceForThatReader: %s", (log, expected) => {
  const times = [...lastReadings(eventsOf(log))].map(([grant, time]) => [grant, time.getTime()]);

  expect(Object.fromEntries(times)).toEqual(expected);
});

test("History_UserReadsAStrangersItemWithTheIdOfHerOwn_IsNoReadingOfHers", () => {
  expect(eventsOf("+a Mallory")[0]).toMatchObject({ isOwnReading: true, item: undefined, other: undefined, grants: [] });
});

test("History_CutOffBeforeTheGrant_DoesNotSayWhoRead", () => {
  expect(eventsOf("Ben", true)[0]).toMatchObject({ isOwnReading: undefined, grants: [] });
});

test.each([false, true])("History_UseOfASheetsPass_IsTheSheetsAndNeverTheOwners: cut off %s", (isCutOff) => {
  const entries = ["known", "removed"].map((signed) => ({ ...VERSION, ms: 1, event: "read", signed, other: "" }) as VaultEntry);

  const events = describeEntries(entries, isCutOff, state, () => expect.unreachable(), new Map(), new Map([["known", 4]]));

  expect(events).toMatchObject(
    [4, undefined].map((number) => ({ sheet: { number }, isOwnReading: false, item: { card: { name: "Passport" } }, grants: [] })),
  );
});
