import { expect, test } from "vitest";
import { contentTypeOf, parseMark } from "../../src/new-key/mark.js";
import { mayDestroy, planOf } from "../../src/new-key/rule.js";
import { readJson } from "../harness/repository.js";

const { usual_found, usual_key, scenarios, destroying, marks } = readJson("tests/Custodian.Client.Tests/vectors/new-key-v1.json");

test.each<any>(scenarios)("Rule_SharedScenario_GivesItsPlan: $name", ({ found, key, expect: plan }) => {
  expect(planOf({ ...usual_found, ...found, key: key && { ...usual_key, ...key } })).toEqual(plan);
});

test("MayDestroy_EverySharedCase_GivesItsAnswer", () => {
  expect(destroying.map(mayDestroy)).toEqual(destroying.map((one: any) => one.mayDestroy));
});

test.each<any>(marks)("Mark_SharedText_IsReadAndWrittenAsReleased: $text", ({ text, mark }) => {
  expect(parseMark(text)).toEqual(mark ?? undefined);
  expect(mark ? contentTypeOf(mark) : text).toBe(text);
});
