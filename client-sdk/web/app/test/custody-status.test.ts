import { expect, test } from "vitest";
import { CustodianSet } from "../../sdk/src/entries/custody.js";
import { custodyStatusOf } from "../src/engine/account/custody-status.js";
import { entriesOf } from "../src/engine/activity/entries.js";
import { headersOf } from "../src/settings/headers.js";
import { parseSettings } from "../src/settings/settings.js";

/** Five present custodians, the retired r, and the gone g and h. */
const SET = {
  set_id: "trust",
  threshold: 3,
  nodes: [..."abcdergh"].map((id) => ({
    node_id: id,
    operator: `Trust ${id}`,
    region: `Land ${id}`,
    address: `https://${id}.${"gh".includes(id) ? "invalid" : "example"}`,
    retired: "rgh".includes(id),
  })),
};

/** Each letter is a custodian. */
interface Shown {
  record: string;
  silent?: string;
  withoutHsm?: string;
  exhausted?: string;
}

function custodyStatus({ record, silent = "", withoutHsm = "", exhausted = "" }: Shown) {
  const outcomeOf = (id: string) =>
    withoutHsm.includes(id)
      ? { condition: "refused", refusal: { reason: "HSM_UNAVAILABLE" } }
      : { condition: silent.includes(id) ? "unreachable" : "answered" };
  const found = {
    record: { threshold: 3, participants: [...record] },
    missingAt: [..."abcde"].filter((id) => !(record + silent).includes(id)),
    exhaustedAt: [...exhausted],
    nodes: new Map([..."abcder"].map((id) => [id, outcomeOf(id)])),
    leftovers: [],
    unknownNodes: [],
  };
  return custodyStatusOf(CustodianSet.parse(SET, { trust: "browser" }) as never, found as never, undefined);
}

test("CustodyStatus_OfEveryHealth_HasEachOperatorAndATrueWord", () => {
  const { custodians } = custodyStatus({ record: "abcdrg", silent: "b", withoutHsm: "c", exhausted: "d" });

  expect(custodians.map(({ operator, health }) => `${operator} ${health}`)).toEqual(
    ["a keeps", "b silent", "c outOfOrder", "d exhausted", "e lacks", "r leaving", "g gone"].map((line) => `Trust ${line}`),
  );
});

test.each<[Shown, string | undefined]>([
  [{ record: "abcde", silent: "r" }, undefined],
  [{ record: "abcde", silent: "a" }, "enough"],
  [{ record: "abcde", exhausted: "a" }, "renew"],
  [{ record: "abcdr", silent: "r" }, "renew"],
  [{ record: "abcgh", silent: "e" }, "renew"],
  [{ record: "abcgh", silent: "de" }, "enough"],
  [{ record: "abcde", withoutHsm: "abc" }, "tooFew"],
])("CustodyStatus_WithCustodiansAway_OffersARenewalWhenItWouldWork: %j", (shown, advice) => {
  expect(custodyStatus(shown).advice).toBe(advice);
});

test("Policy_OfASetWithGoneCustodians_NamesOnlyThoseThatAreAsked", () => {
  const login = { bound: true, issuer: "https://login.example", client_id: "web" };
  const policy = headersOf("/index.html", parseSettings({ name: "Acme", custodians: SET, login, trust: "browser" }))[
    "Content-Security-Policy"
  ];

  expect(policy).toContain("https://r.example");
  expect(policy).not.toContain(".invalid");
});

test.each([
  ["recovered abcr, stored abcd, enrolled abcd, removed abc, deleted r", "recovered storedAgain"],
  ["recovered abcr, stored ab, deleted ab", "recovered"],
  ["stored abc, enrolled abc, recovered abcr, deleted abcr", "enrolled checked deleted"],
])("Activity_OfARenewal_ShowsNoDeletionAndHidesNoRealOne: %s", (logged, shown) => {
  const events = logged
    .split(", ")
    .map((event, at) => ({ time: new Date(at), kind: event.split(" ")[0], nodes: [...event.split(" ")[1]!] }));

  const entries = entriesOf(events.toReversed() as never, [], new Map());

  expect(entries.map(({ kind }) => kind.replace("key.", "")).toReversed()).toEqual(shown.split(" "));
});
