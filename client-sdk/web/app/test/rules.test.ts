import { expect, test } from "vitest";
import { madeFor, makeRoot, rootInFile } from "../../sdk/src/entries/new-key.js";
import { isOfService, withReplacementTag } from "../../sdk/src/vault/formats/root.js";
import { entriesOf } from "../src/engine/activity/entries.js";
import { accentsOf, contrastOf } from "../src/page/accent.js";
import { formatsOf } from "../src/page/formats.js";
import { LEVELS } from "../src/settings/levels.js";
import { parseSettings } from "../src/settings/settings.js";
import { placeOf } from "../src/texts/regions.js";

const SETTINGS = { name: "Acme", custodians: {}, login: {} };

test.each<[object, string]>([
  [{ name: " " }, "name should be a text"],
  [{ name: undefined }, "name should be"],
  [{ accent: "blue" }, "accent should be a colour"],
  [{ closing_date: "2040-02-30" }, "closing_date should be a date such as 2040-12-31"],
  [{ closing_date: "2040-13-01" }, "closing_date should be a date"],
  [{ contact: " " }, "contact should be one line"],
  [{ contact: "Acme\nLondon" }, "contact should be one line"],
  [{ contact: "a".repeat(121) }, "contact should be one line of 1 to 120 characters"],
  [{ help: "javascript:alert(1)" }, "help should be an https address"],
  [{ stretching: { memory_kib: 8, iterations: 1, parallelism: 1 } }, "stretching.memory_kib should be a whole number from 19456"],
  [{ levels: [] }, "levels should be a list with at least one level"],
  [{ levels: ["Service"] }, 'levels.0 should be "service", "custodians" or "own"'],
  [{ levels: ["service"], vault: {} }, "service should be there"],
  [{ custodians: undefined }, "custodians should be there"],
  [{ levels: ["own"] }, "vault should be there"],
  [{ trail: true }, "trail should be left out"],
])("ParseSettings_AWrongField_IsNamed: %j", (fields, message) => {
  expect(() => parseSettings({ ...SETTINGS, ...fields })).toThrow(message);
});

test.each(LEVELS)("DrawRoot_ForALevel_SaysWhichAlsoToTheSdk: %s", (level) => {
  expect([madeFor(makeRoot(level)), isOfService(makeRoot(level))]).toEqual([level, level === "service"]);
});

test.each<[string, (text: string) => Buffer]>([
  ["as it was", (text) => Buffer.from(text)],
  ["with a mark and CRLF", (text) => Buffer.from(`\uFEFF${text.replaceAll("\n", "\r\n")}`)],
  ["in UTF-16", (text) => Buffer.from(`\uFEFF${text}`, "utf16le")],
  ["without its last line end", (text) => Buffer.from(text.trim())],
  ["among blanks", (text) => Buffer.from(`\n  ${text} \n\n`)],
])("KeyFile_OfTheAppSaved %s_GivesTheSameRootAndLeavesOtherKeysAlone", (_, saved) => {
  const root = withReplacementTag(makeRoot("own"), "A".repeat(43));
  const other = new Uint8Array(saved("-----BEGIN PRIVATE KEY-----\nAAAA\n"));
  expect([rootInFile(new Uint8Array(saved(Buffer.from(root).toString()))), rootInFile(other)]).toEqual([root, other]);
});

test("DrawRoot_Twice_GivesTwoTextsWith256BitsThatTheAppKnowsAgain", () => {
  const [one, other] = [makeRoot("custodians"), makeRoot("custodians")];
  expect(new TextDecoder().decode(one)).toMatch(/^[ -~]+\n[0-9a-f]{64}\n$/);
  expect(one).not.toEqual(other);
  expect([one, one.subarray(1), new Uint8Array(32)].map(madeFor)).toEqual(["custodians", undefined, undefined]);
});

test.each(["#ffffff", "#000000", "#ffdd00", "#2f5fd0"])("Accents_OfAnyColour_AreReadableInBothThemes: %s", (colour) => {
  const [light, dark] = Object.values(accentsOf(colour)).map((text) => text.match(/\d+/g)!.map(Number));
  expect(contrastOf(light!, [255, 255, 255])).toBeGreaterThan(4.5);
  expect(contrastOf(dark!, [28, 31, 38])).toBeGreaterThan(4.5);
});

test("Formats_OfSizesWaitsAndImpossibleDates_AreReadable", () => {
  const { size, duration, date } = formatsOf("en");
  expect([0, 999, 1500, 262_144_000].map(size)).toEqual(["0 bytes", "999 bytes", "1.5 kB", "262.1 MB"]);
  expect([1, 90_000, 121_000, 86_400_000].map(duration)).toEqual(["1 second", "90 seconds", "3 minutes", "24 hours"]);
  expect(date(9e15)).toBe("?");
});

test("Entries_AfterNewKeysPutEveryVersionAgain_ShowOnlyWhatThePersonStored", () => {
  const event = (time: number, event: string, version = 0): any => ({ time: new Date(time), event, attribute: "a", version, grants: [] });
  const newestFirst = [
    event(5, "put", 3),
    event(4, "put", 2),
    event(4, "put", 1),
    event(3, "keysChanged"),
    event(2, "put", 2),
    event(1, "put", 1),
  ];
  expect(entriesOf([], newestFirst, new Map()).map(({ time }) => time.getTime())).toEqual([5, 3, 2, 1]);
});

test("Entries_OfNewKeys_SayCreatedOnlyForTheFirstEventOfAWholeHistory", () => {
  const events = [2, 1].map((time): any => ({ time: new Date(time), event: "keysChanged", grants: [] }));
  const kindsOf = (isWhole: boolean) => entriesOf([], events, new Map(), false, isWhole).map(({ kind }) => kind);

  expect(kindsOf(true)).toEqual(["vault.keysChanged", "vault.created"]);
  expect(kindsOf(false)).toEqual(["vault.keysChanged", "vault.keysChanged"]);
});

test("Activity_BeforeTheOldestAttemptThatTheBrowserRemembers_DoesNotClaimAnotherDevice", () => {
  const devicesOf = (...newestFirst: (boolean | undefined)[]) => {
    const usual = { kind: "recovered", nodes: [], times: new Map() } as const;
    const events = newestFirst.map((isFromThisDevice, at) => ({ ...usual, time: new Date(100 - at), isFromThisDevice }));
    return entriesOf(events, [], new Map()).map(({ device }) => device);
  };

  expect(devicesOf(true, false, true, false, undefined)).toEqual(["thisDevice", "otherDevice", "thisDevice", "unknownDevice", undefined]);
  expect(devicesOf(false)).toEqual(["unknownDevice"]);
});

test("Region_AsADataCentreNamesIt_IsSaidInWordsAndAnyOtherStays", () => {
  const regions = ["eu-west", " EU-Central-1", "ap-southeast-2", "Zürich", "ca-fresno", "constructor"];

  expect(regions.map((region) => placeOf(region, "en"))).toEqual(["Western Europe", "Central Europe", "Asia-Pacific", ...regions.slice(3)]);
});

test.each([
  [2, "key.checked"],
  [600, "key.recovered"],
])("Activity_TheFirstRecovery%iSecondsAfterTheSignUp_Is %s", (seconds, expected) => {
  const at = (kind: string, second: number) => ({ kind, time: new Date(1000 * second), nodes: ["a"] });
  const events = [at("recovered", seconds + 1), at("recovered", seconds), at("enrolled", 0), at("stored", 0)];

  expect(entriesOf(events as never, [], new Map()).map(({ kind }) => kind)).toEqual(["key.recovered", expected, "key.enrolled"]);
});
