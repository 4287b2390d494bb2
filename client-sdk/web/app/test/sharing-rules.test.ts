import { expect, test } from "vitest";
import { hasAnswered } from "../../sdk/src/vault/sharing/standing.js";
import { namesOf } from "../src/engine/activity/names.js";
import { agreedNameOf } from "../src/engine/sharing/agreed-name.js";
import { entriesOf } from "../src/engine/sharing/entries.js";
import { objectionToLink, objectionToName } from "../src/engine/sharing/naming.js";
import { agreedItemOf, readersAmong } from "../src/engine/sharing/record.js";
import { outlookOf } from "../src/parts/sharing/outlook.js";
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
    share("late", { reader: contact("Cleo", "cleo"), until: new Date(4), withdrawn: new Date(5) }),
    share("just", { until: new Date(5) }),
  ];

  const entries = entriesOf(shares, [item(2)], [item(1)], new Date(5));

  expect(entries).toMatchObject([
    { reader: { name: "Ben Müller (bank.example)" }, state: "running", items: [{ name: "Name 2", isOld: false }] },
    { state: "stopped", end: new Date(3), items: [{ name: undefined, isOld: false }] },
    { state: "running", items: [{ share: "first", name: "Name 1", isOld: true }, { share: "second" }] },
    { reader: { name: "Cleo" }, state: "over", end: new Date(4) },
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

test("Readers_ThatWereRemoved_KeepTheirDomainOrGetANumberBesideTheirController", () => {
  const share = (subject: string, controller: string, question?: object): any => ({
    reader: contact("", subject),
    consent: { controller },
    question,
  });
  const shares = [
    share("bank", "My bank"),
    share("ben", "Tax office"),
    share("cleo", "Ben"),
    share("bank", "Ben", { domain: "bank.example" }),
    share("ben", "Ben"),
  ];

  expect(shares.map(readersAmong(shares))).toEqual([
    { name: "bank.example", isBusiness: true },
    { number: 1, controller: "Tax office" },
    { number: 2, controller: "Ben" },
    { name: "bank.example", isBusiness: true },
    { number: 1, controller: "Ben" },
  ]);
});

test("AgreedItem_OfAnAnswerToABusiness_IsItsKindWhateverTheBusinessWrote", () => {
  const consent = { text: "Ben will be able to read “Shopping list” until the end of May" };

  expect([{ consent, question: { kind: "passport" } }, { consent }, {}].map((share: any) => agreedItemOf(share))).toEqual([
    { kind: "passport" },
    { name: "Shopping list" },
    undefined,
  ]);
});

test("OwnReading_OfAnIdThatTwoOwnersShare_NamesNeither", () => {
  const reading: any = { isOwnReading: true, attribute: "a", version: 1 };
  const from = (owner: object, version = 1): any => ({ owner, attribute: "a", version, consent: { text: "" } });

  expect(namesOf([reading], [], [from(DOUBTED, 2), from(BEN), from(BEN)]).get(reading)).toEqual({ other: { name: BEN.name } });
  expect(namesOf([reading], [], [from(DOUBTED), from(BEN)]).get(reading)).toEqual({});
});

test("Number_BesideSignsFromBeforeIt_IsAnsweredOnlyByAGrantInForce", () => {
  const grant = (from: number, isWithdrawn: boolean) => [{ from: new Date(from), isWithdrawn }];
  const since = new Date(5);

  expect([hasAnswered(since, [4], grant(4, true)), hasAnswered(since, [], [])]).toEqual([false, false]);
  expect([hasAnswered(since, [4, 6], []), hasAnswered(since, [], grant(4, false)), hasAnswered(since, [], grant(6, true))]).toEqual([
    true,
    true,
    true,
  ]);
});

const WAITING = { waiting: { since: new Date(5) } };

test.each([
  ["running", {}, {}],
  ["unchecked", {}, undefined],
  ["paused", { isPaused: true, isAnswer: true }, {}],
  ["gone", { isAnswer: true, readings: [new Date(6)] }, { account: "gone" }],
  ["unasked", {}, { takesOnlyAnswers: true }],
  ["running", { isAnswer: true }, { takesOnlyAnswers: true, ...WAITING }],
  ["running", { readings: [new Date(4)] }, { takesOnlyAnswers: true }],
  ["waiting", { readings: [new Date(4)] }, WAITING],
  ["running", { readings: [new Date(6)] }, WAITING],
])("Outlook_OfARunningShare_PromisesOnlyWhatIsKnown: %s, %j, %j", (expected, share, reader: any) => {
  expect(outlookOf({ isPaused: false, isAnswer: false, readings: [], ...share }, reader && { account: "same", ...reader })).toBe(expected);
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
