import { expect, test } from "vitest";
import { errorOf } from "../../src/vault/errors.js";

test.each([
  [undefined, "accountFull"],
  [3_600_000, "uploadLimit"],
])("a refusal for the quota with the retry time %s has the cause %s", (retryAfterMs, cause) => {
  const error = errorOf({ condition: "refused", explanation: "", refusal: { reason: "QUOTA_EXCEEDED", retryAfterMs } } as any);

  expect(error).toMatchObject({ failure: "tooLarge", cause, isTransient: false });
});

test("a refusal for the limit on asks does not say that the account is full", () => {
  const error = errorOf({ condition: "refused", explanation: "", refusal: { reason: "QUOTA_EXCEEDED", field: "ask" } } as any);

  expect(error).toMatchObject({ failure: "tooLarge", cause: "other" });
});
