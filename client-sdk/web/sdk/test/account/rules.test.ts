import { expect, test } from "vitest";
import { attentionOf, type Findings } from "../../src/account/attention.js";
import { stateWithoutCustodians, withLoss } from "../../src/account/state.js";
import { VaultError } from "../../src/vault/errors.js";

test.each<[string, object | undefined, string]>([
  ["no vault in the app", undefined, "new"],
  ["no account", { hasAccount: false }, "new"],
  ["an account", { hasAccount: true }, "locked"],
  ["a reset that is pending", { hasAccount: true, resetTime: new Date(1001) }, "locked"],
  ["an account that is set aside", { hasAccount: true, resetTime: new Date(1000) }, "new"],
])("State_WithoutARecord_IsNewOnlyWithoutAVaultInUse: %s", (_, vault, status) => {
  expect(stateWithoutCustodians(undefined, vault as any, 1000).status).toBe(status);
});

test.each([
  [{ record: {}, isExhausted: false }, "service"],
  [{ record: {}, isExhausted: true }, "own"],
  [{ record: undefined }, "own"],
])("State_WithoutCustodians_IsTheServicesOnlyWhileThatCanGiveTheKey: %j", (service, level) => {
  expect(stateWithoutCustodians(service as any, { hasAccount: true } as any, 1000).level).toBe(level);
});

test.each<[object | undefined, number, boolean]>([
  [undefined, 0, true],
  [undefined, 1, false],
  [{ record: {}, isExhausted: true }, 0, false],
])("State_AfterAFreshStartOrBesideALockedRecord_DoesNotOfferTheService: %j %i", (service, start, mayUseService) => {
  expect(stateWithoutCustodians(service as any, undefined, 0, start)).toEqual({ status: "new", mayUseService });
});

test.each<[object, number, string, object]>([
  [{ status: "new" }, 2, "RecordLostError", { status: "locked", level: "own", loss: "certain" }],
  [{ status: "locked", level: "service" }, 2, "RecordLostError", { status: "locked", level: "service" }],
  [{ status: "locked", level: "own" }, 3, "RecordNotFoundError", { status: "locked", level: "own", loss: "possible" }],
  [{ status: "locked", level: "own" }, 2, "RecordNotFoundError", { status: "locked", level: "own" }],
  [{ status: "new" }, 5, "RecordNotFoundError", { status: "new" }],
])("State_BesideGoneNodes_SaysWhetherTheKeyIsLost: %j %i %s", (state, gone, name, expected) => {
  expect(withLoss(state as any, { gone: Array(gone), minThreshold: 3 }, { absence: { name } } as any)).toEqual(expected);
});

const RECORD = { threshold: 2, participants: ["a", "b", "c"] };
const SHEET = { state: "idle", holdsKey: true, canBeHeld: true };

function custody(found: object): object {
  return { record: RECORD, leftovers: [], renewalFor: [], unknownNodes: [], blockedAt: [], nodes: new Map(), ...found };
}

function listFor(changes: object): string[] {
  const usual = { level: "custodians", hasSecret: true, mayBeginVault: true, foreignAttempts: [], faulty: [], sheets: [] };
  return attentionOf({ ...usual, custodians: [], custody: custody({}), ...changes } as unknown as Findings).map(
    ({ kind, next }) => `${kind} ${next}`,
  );
}

const NO_RECORD = custody({ record: undefined, absence: { name: "RecordNotFoundError" } });
const SILENT = custody({ record: undefined, absence: { name: "TooFewNodesError" } });

test.each<[string, object, string[]]>([
  ["all is well", {}, []],
  ["the custodians have lost the key", { custody: NO_RECORD, stepToNewSecret: "freshStart" }, ["keyNotKept freshStart"]],
  ["silent custodians have lost nothing", { custody: SILENT }, ["unchecked askAgain"]],
  ["they are silent after the last attempt", { custody: SILENT, isEndangered: true }, ["keyNotKept renew", "unchecked askAgain"]],
  ["only the answer to the last Confirm was lost", { isEndangered: true }, []],
  ["a user with their own key", { level: "own", hasSecret: false, custody: NO_RECORD }, []],
  ["custodians still keep such a user's key", { level: "own", hasSecret: false }, ["formerKey destroyFormerKey"]],
  ["a move is not finished", { level: "own", hasSecret: false, vault: { hasFormerKeys: true } }, ["unfinishedWalk finishWalk"]],
  ["a backup is restored", { vault: { hasFormerKeys: true, isFromBeforeNewKey: true, isPaused: true } }, ["beforeNewKey finishWalk"]],
  ["a move to a key file was abandoned", { level: "own", vault: { isFromBeforeNewKey: true } }, ["beforeNewKey unlockAgain"]],
  ["sharing is paused", { vault: { isPaused: true } }, ["sharingPaused checkShares"]],
  ["one node shows another record", { custody: custody({ leftovers: [{ record: RECORD, nodes: ["a"] }] }) }, []],
  ["a node lacks the key", { custody: custody({ renewalFor: ["c"] }) }, ["renewalDue renew"]],
  ["the account is renewing", { isRenewing: true, custody: custody({ leftovers: [{ record: RECORD, nodes: ["a", "b"] }] }) }, []],
  [
    "it renews after the last attempt",
    { isRenewing: true, isEndangered: true, custody: custody({ isExhausted: true }) },
    ["keyNotKept renew"],
  ],
  ["a node has lied", { faulty: ["b"] }, ["faultyNodes tellOperator"]],
  ["a sheet of another key is open", { sheets: [{ state: "open", holdsKey: false, evaluatedByToken: new Date() }] }, ["claim stopSheet"]],
  [
    "an opened sheet is deleted",
    { sheets: [{ state: "deleted", holdsKey: true, evaluatedByToken: new Date() }] },
    ["sheetOpened replaceKey"],
  ],
  ["a sheet has lost a node", { sheets: [{ ...SHEET, shouldBeReplaced: true }] }, ["sheetWorn replaceSheet"]],
  [
    "the most urgent comes first",
    { faulty: ["b"], foreignAttempts: [1, 2], sheets: [{ ...SHEET, state: "waiting" }], vault: { resetTime: new Date() } },
    ["claim stopSheet", "reset undoReset", "unknownAttempts checkHistory", "faultyNodes tellOperator"],
  ],
])("AttentionList_ForTheseFindings_NamesEachWithItsStep: %s", (_, changes, list) => {
  expect(listFor(changes)).toEqual(list);
});

test.each<[VaultError, boolean, string]>([
  [new VaultError("replaced", ""), true, "undoReset"],
  [new VaultError("wrongRoot", ""), true, "unlockAgain"],
  [new VaultError("accountGone", ""), true, "believeVault"],
  [new VaultError("notFound", ""), false, "tellOperator"],
  [new VaultError("untrustworthy", "", { lacksChanges: true }), false, "believeVault"],
  [new VaultError("untrustworthy", ""), true, "tellOperator"],
])("AttentionList_ForAClosedVault_BelievesItOnlyWhereThatCanBeRight: %#", (vaultError, mayBeginVault, next) => {
  expect(listFor({ vaultError, mayBeginVault })).toEqual([`vaultClosed ${next}`]);
});

test.each<[string[], object | undefined, string[]]>([
  [[], undefined, []],
  [["1"], undefined, ["sheetWithoutPass askAgain"]],
  [[], { failure: "unavailable" }, ["unchecked askAgain"]],
])("AttentionList_AfterTidying_NamesAMissingPassOrTheDoubt: %j %j", (withoutPass, vaultError, expected) => {
  expect(listFor({ tidied: { sheets: [{ id: "1" }], withoutPass, vaultError } as any })).toEqual(expected);
});
