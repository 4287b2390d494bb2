import { expect, test } from "vitest";
import { agreedNameOf } from "../src/engine/sharing/agreed-name.js";
import { entriesOf } from "../src/engine/sharing/entries.js";
import { objectionToLink, objectionToName } from "../src/engine/sharing/naming.js";
import { endAfter, endOfDay } from "../src/parts/sharing/period.js";
import { loadCatalogue } from "../src/texts/catalogues.js";
import { type Language, LANGUAGES } from "../src/texts/languages.js";

const contact = (name: string, subject: string, isConfirmed = true) => ({ name, issuer: "https://login.example", subject, isConfirmed });
const [BEN, DOUBTED, STRANGER] = [contact("Ben Müller", "ben"), contact("Mum", "doubted", false), contact("", "stranger")];
const CONTACTS = [BEN, DOUBTED];

test.each([" ben  MÜLLER ", "Ben Mu\u0308ller", "Ben\u200b Müller", "mum"])("Naming_AnotherSpellingOfATakenName_IsRefused: %s", (name) => {
  expect(objectionToName(name, STRANGER, CONTACTS)).toEqual({ kind: "nameTaken" });
});

test("Naming_TheLinkOfAKnownContact_RenamesOnlyOneThatIsUnconfirmed", () => {
  expect(objectionToLink("ben müller", BEN, CONTACTS)).toBeUndefined();
  expect(objectionToLink("Cleo", BEN, CONTACTS)).toEqual({ kind: "knownAs", name: "Ben Müller" });
  expect(objectionToLink("Cleo", DOUBTED, CONTACTS)).toBeUndefined();
  expect(objectionToLink("Mum", STRANGER, CONTACTS, DOUBTED)).toEqual({ kind: "otherPerson" });
});

test("Entries_OfAnswersAndEndedShares_GroupOnlyWhatBeganAndEndsTogether", () => {
  const question = { domain: "bank.example", reference: "r" };
  const share = (id: string, rest: object): any => ({
    id,
    attribute: "a",
    version: 1,
    reader: BEN,
    from: new Date(1),
    until: new Date(9),
    ...rest,
  });
  const item = (version: number): any => ({ id: "a", version, card: { name: `Name ${version}` } });
  const shares = [
    share("again", { question, from: new Date(2), version: 2 }),
    share("third", { question, attribute: "gone", withdrawn: new Date(3) }),
    share("second", { question }),
    share("first", { question }),
    share("late", { until: new Date(4), withdrawn: new Date(5) }),
    share("just", { until: new Date(5) }),
  ];

  const entries = entriesOf(shares, [item(2)], [item(1)], new Date(5));

  expect(entries).toMatchObject([
    { reader: "bank.example", state: "running", items: [{ name: "Name 2", isOld: false }] },
    { state: "stopped", end: new Date(3), items: [{ name: undefined, isOld: false }] },
    { state: "running", items: [{ share: "first", name: "Name 1", isOld: true }, { share: "second" }] },
    { reader: "Ben Müller", state: "over", end: new Date(4) },
    { state: "over" },
  ]);
});

test("Entries_WithAVersionThatWasEverSharedClassically_AreNotCalledHybrid", () => {
  const question = { domain: "bank.example", reference: "r" };
  const shares = [
    { id: "newer version", version: 2 },
    { id: "same version" },
    { id: "other item", attribute: "b", question },
    { id: "same answer", question },
    { id: "ended", isHybrid: false, withdrawn: new Date(3) },
  ].map((rest): any => ({ attribute: "a", version: 1, reader: BEN, isHybrid: true, until: new Date(9), ...rest }));

  expect(entriesOf(shares, [], [], new Date(5)).map(({ encryption }) => encryption)).toEqual(["hybrid", "mixed", "mixed", "classical"]);
});

test("Period_OfDaysOrToADay_EndsAtLocalMidnight", () => {
  const now = new Date(2027, 0, 31, 23, 59);
  expect(endAfter(1, now)).toEqual(new Date(2027, 1, 2));
  expect(endOfDay("2027-01-31", now)).toEqual(new Date(2027, 1, 1));
  expect(["2027-01-30", "", "2027-13-01", "20270-01-01"].filter((day) => endOfDay(day, now))).toEqual([]);
});

test.each(Object.keys(LANGUAGES) as Language[])("AgreedName_InTheSentenceOfTheApp_IsFoundBehindTheReadersWords: %s", async (language) => {
  const { sentence } = (await loadCatalogue(language, true)).agreement!;
  const name = "„Lease“ (2), “old”.pdf";

  expect(agreedNameOf(`> ${sentence("Ben", "Other", "today")}\r\n\r\n${sentence("Ben", name, "1 May 2030")}`)).toBe(name);
});

test("AgreedName_OfTheCommandAndOfAnotherProgram_IsFoundOrLeftOut", () => {
  const ofCommand = "Ben will be able to read this:\n\n  what         Scan (1) (2.0 kB, version 3)\n  what for     a trip\n";

  expect([ofCommand, "Ben may read it.", ""].map(agreedNameOf)).toEqual(["Scan (1)", undefined, undefined]);
});
