// Stage: web-sheets
/** Sheets and addresses while custodians leave. */
import { expect, test } from "vitest";
import { CustodianAccount } from "../../src/entries/account.js";
import { changeAddresses } from "../../src/entries/custody.js";
import { deleteSheet, listSheets, resumeSheet, stopSheet } from "../../src/entries/sheets.js";
import { SECRET } from "../harness/person.js";
import { ScriptedNotices } from "../harness/scripted-notices.js";
import { ALL, claimAndOpen, holderOf, setWithLeavers, SheetOwner, SHORT } from "../harness/sheet-owner.js";
import { CHEAP, PATIENT, realm, User } from "../harness/user.js";

const ANNA = "anna@mail.example";
const [STAYING, LEAVERS] = [ALL.slice(0, 3), ALL.slice(3)];

function withMail() {
  const mail = new ScriptedNotices();
  const fetching: typeof fetch = (url, request) => (/Notices|Addresses/.test(String(url)) ? mail.fetch : fetch)(url, request);
  return { fetch: fetching, servers: realm.set.nodes.map(({ address }) => mail.at(address)) };
}

test.each([
  ["gone", { margin: 0, silent: [] }],
  ["retired", { margin: 2, silent: LEAVERS }],
] as const)("Heir_TwoOfFiveCustodiansAreDead_SeesTheMarginAndGetsTheKey: %s", async (how, standing) => {
  const owner = new SheetOwner();
  const sheet = await owner.print(SHORT);
  owner.line.cut(LEAVERS);
  const heir = holderOf(sheet, { fetch: owner.line.fetch, maxRetries: 0 }, setWithLeavers(how));

  expect(await heir.check()).toMatchObject({ state: "idle", ...standing });
  expect((await claimAndOpen(heir)).key).toEqual(owner.key);
});

test.each([
  ["gone", { problem: "wornOut", isTransient: false }],
  ["unknown", { name: "TooFewNodesError", message: expect.stringContaining("the set may be out of date") }],
] as const)("Heir_OnlyTwoCustodiansShowTheSheet_HearsWhy: %s", async (how, failure) => {
  const owner = new SheetOwner();
  const sheet = await owner.print();
  owner.line.lie(["node-3"], "Describe", (answer) => (answer.records = []));

  await expect(holderOf(sheet, { fetch: owner.line.fetch }, setWithLeavers(how)).claim()).rejects.toMatchObject(failure);
});

test.each([
  ["gone", []],
  ["retired", LEAVERS],
  ["unknown", LEAVERS],
] as const)("Changes_TwoCustodiansAreDead_AreInEffectAndCompleteOnlyIfThoseAreGone: %s", async (how, missing) => {
  const owner = new SheetOwner();
  const sheet = await owner.print();
  owner.line.cut(LEAVERS);
  const custodians = owner.user.device({ fetch: owner.line.fetch, maxRetries: 0 }, setWithLeavers(how));
  const change = { isComplete: how === "gone", isInEffect: true, missing };

  expect(await stopSheet(custodians, sheet)).toMatchObject(change);
  expect((await listSheets(custodians)).sheets).toMatchObject([{ isStoppedInEffect: true, notStoppedAt: missing }]);
  expect(await resumeSheet(custodians, sheet)).toMatchObject(change);
  expect(await deleteSheet({ custodians, key: owner.key }, sheet)).toMatchObject(change);
});

test("Successor_WhileRetiredNodesAreSilent_IsMadeAndStoppedWithoutThem", async () => {
  const owner = new SheetOwner();
  const former = await owner.print();
  owner.line.cut(LEAVERS);
  const custodians = owner.user.device({ fetch: owner.line.fetch, maxRetries: 0 }, setWithLeavers("retired"));

  const successor = await owner.print({ custodians, addresses: { add: [ANNA] } });

  expect((await listSheets(custodians, owner)).sheets).toMatchObject([{ shouldBeReplaced: true, successor: 2 }, { nodes: STAYING }]);
  expect(await stopSheet(custodians, successor)).toMatchObject({ isComplete: true });
  owner.line.cut(["node-1"]);
  expect(await stopSheet(custodians, former)).toMatchObject({ isInEffect: false, missing: ["node-1", ...LEAVERS] });
});

test.each(["record", "sheet", "nothing"])("Addresses_AtARetiredNode_ChangeOnlyIfItHoldsSomething: %s", async (held) => {
  const [owner, { fetch, servers }] = [new SheetOwner(), withMail()];
  await (held === "sheet" ? owner.print() : held === "record" ? owner.custodians.enroll(owner.key, SECRET) : undefined);
  servers[4]!.isDown = true;
  const custodians = owner.user.device({ fetch, maxRetries: 0 }, setWithLeavers("retired"));

  const { failed } = await changeAddresses({ custodians }, { add: [ANNA] });

  expect([failed, servers[3]!.present]).toEqual([[], held === "nothing" ? [] : [ANNA]]);
});

test("Account_CustodiansLackTheAddress_AsksOnceForEach", async () => {
  const [user, { fetch, servers }] = [new User(), withMail()];
  const options = { ...PATIENT, trust: "browser", stretching: CHEAP, fetch } as const;
  const account = await CustodianAccount.fromFiles({ custodians: realm.set }, (server) => user.token(server), options);
  const unlocked = await account.create(SECRET);
  const { notices } = unlocked;
  expect(await notices.toConfirm()).toBeUndefined();
  servers.slice(0, 4).forEach((server) => server.store([ANNA]));

  expect(await unlocked.attention()).toEqual([{ kind: "addressesMissing", next: "confirmAddresses", nodes: ["node-5"] }]);
  await notices.decline();
  expect(await unlocked.attention()).toEqual([]);
  servers[3]!.store([]);
  expect(await notices.toConfirm()).toEqual({ addresses: [ANNA], nodes: ["node-4"] });
  await notices.change({ add: [ANNA] });
  expect(await notices.toConfirm()).toBeUndefined();
});
