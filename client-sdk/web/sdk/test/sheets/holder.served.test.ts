// Stage: web-sheets
import { fromBinary, toBinary } from "@bufbuild/protobuf";
import { expect, test, vi } from "vitest";
import { RecordHeaderSchema, SheetState } from "../../src/generated/custodian/v1/messages_pb.js";
import { makeRoot, mayBecomeRoot } from "../../src/entries/new-key.js";
import { deleteSheet, stopSheet, tidySheets } from "../../src/entries/sheets.js";
import { Line } from "../harness/line.js";
import { ALL, claimAndOpen, holderOf, openVaultBy, SheetOwner, SHORT } from "../harness/sheet-owner.js";
import { PATIENT, realm, User } from "../harness/user.js";

const LIARS = ALL.slice(0, 2);

function withHeader(change: (header: any) => unknown) {
  return ({ records: [record] }: any) => {
    const header = fromBinary(RecordHeaderSchema, record.header.slice());
    change(header);
    record.header = toBinary(RecordHeaderSchema, header);
  };
}

test("Holder_BeforeTheWaitIsOver_SendsNoEvaluateAndClaimsOnlyWhenAsked", async () => {
  const [owner, line] = [new SheetOwner(), new Line()];
  const holder = holderOf(await owner.print(), { fetch: line.fetch, login: owner.user.device({ fetch: line.fetch }) });
  line.cut(["node-5"], "Claim");

  expect(await holder.check()).toMatchObject({ state: "idle", kind: "trusted", isOwn: true, canOpen: false, unclaimed: ALL });
  await expect(holder.open()).rejects.toMatchObject({ problem: "notClaimed" });
  expect(line.sent("Claim")).toEqual([]);
  const { until, unclaimed } = await holder.claim();
  await expect(holder.open()).rejects.toMatchObject({ problem: "waiting", until });
  line.repair();

  expect(unclaimed).toEqual(["node-5"]);
  expect(await holder.claim()).toMatchObject({ state: "waiting", until, unclaimed: [] });
  line.lie(LIARS, "Describe", ({ records }) => (records[0].sheet.state = SheetState.OPEN));
  await expect(holder.open()).rejects.toMatchObject({ problem: "waiting" });
  expect([line.sent("Claim"), line.sent("Evaluate")]).toEqual([ALL, []]);
});

test("Drawer_WithTheOwnersLogin_OpensAtOnceAndForNobodyElse", async () => {
  const owner = await SheetOwner.withVault();
  const sheet = await owner.print({ kind: "drawer" });

  const opened = await holderOf(sheet, { login: owner.custodians.forRestart(1) }).open();

  expect(opened).toMatchObject({ key: owner.key, issuer: realm.issuer, subject: owner.user.subject, isOwn: true });
  expect(await mayBecomeRoot(opened, owner.user.vaultOptions())).toBe(true);
  expect(owner.line.sent("Confirm")).toEqual([]);
  await expect(holderOf(sheet, { login: new User().device() }).open()).rejects.toMatchObject({ problem: "notClaimed" });
  await stopSheet(owner.custodians, sheet);
  await expect(holderOf(sheet, { login: owner.custodians }).open()).rejects.toMatchObject({ problem: "stopped" });
});

test("Holder_WhoseSheetIsStoppedBetweenDescribeAndEvaluate_IsToldSo", async () => {
  const owner = new SheetOwner();
  const sheet = await owner.print({ kind: "drawer" });
  let stopping: Promise<unknown> | undefined;
  owner.line.on(ALL, "Evaluate", (_, send) => (stopping ??= stopSheet(owner.custodians, sheet)).then(send));

  await expect(holderOf(sheet, { login: owner.custodians }).open()).rejects.toMatchObject({ problem: "stopped" });
});

test("ForgedSheet_OfAStrangerOrOfAThiefOfTheLogin_GivesNobodyARoot", async () => {
  const [victim, stranger] = [await SheetOwner.withVault(), await SheetOwner.withVault()];
  const login = victim.custodians;
  const ofThief = await victim.print({ kind: "drawer", key: makeRoot("custodians"), vault: undefined });
  const ofStranger = await stranger.print({ ...SHORT, key: victim.key, vault: undefined });

  const opened = [await holderOf(ofThief, { login }).open(), await claimAndOpen(holderOf(ofStranger, { login }))];

  expect(opened.map(({ isOwn }) => isOwn)).toEqual([true, false]);
  expect(await Promise.all(opened.map((sheet) => mayBecomeRoot(sheet, victim.user.vaultOptions())))).toEqual([false, false]);
  await expect(openVaultBy(opened[0]!)).rejects.toMatchObject({ cause: "passRejected" });
});

test("Holder_AmongLyingNodes_TakesOnlyTheHeaderThatAThresholdShowsWithItsClaimKey", async () => {
  const [owner, line] = [new SheetOwner(), new Line()];
  const holder = holderOf(await owner.print({ kind: "drawer" }), { fetch: line.fetch, login: owner.user.device({ fetch: line.fetch }) });

  line.lie(
    LIARS,
    "Describe",
    withHeader((header) => header.accountId.fill(7)),
  );
  line.lie(LIARS, "Evaluate", (answer) => answer.maskedShare.fill(7));
  expect(await holder.open()).toMatchObject({ key: owner.key, isOwn: true });

  for (const change of [(header: any) => (header.kdf.memoryKib = 1048576), (header: any) => (header.setId = "test-set.sheet-2")]) {
    line.repair();
    line.lie(ALL.slice(0, 3), "Describe", withHeader(change));
    await expect(holder.check()).rejects.toMatchObject({ name: "TooFewNodesError", answered: 2 });
  }
  line.repair();
  line.lie(
    ALL,
    "Describe",
    withHeader((header) => (header.sheet.claimPublicKey = header.ownerPublicKey)),
  );
  await expect(holder.check()).rejects.toMatchObject({ problem: "unknown" });
});

test("Holder_AfterTwoNodesHaveLeftTheSetFile_OpensWithTheRest", async () => {
  const owner = new SheetOwner();
  const sheet = await owner.print({ kind: "drawer" });
  const set = { ...realm.set, nodes: realm.set.nodes.slice(0, 3) };
  const asked = new Set<string>();
  const custodians = owner.user.device({ token: (node) => (asked.add(node), owner.user.token(node)) }, set);
  const holder = holderOf(sheet, { login: custodians }, set);

  expect(await holder.check()).toMatchObject({ canOpen: true, silent: ["node-4", "node-5"] });
  expect((await holder.open()).key).toEqual(owner.key);
  expect((await tidySheets({ ...owner, custodians })).sheets).toMatchObject([
    { canBeHeld: true, shouldBeReplaced: false, unknownNodes: ALL.slice(3) },
  ]);
  expect([...asked].sort()).toEqual(ALL.slice(0, 3));
});

test("Holder_WithAWrongClockOrTooFewNodes_IsNotToldThatTheSheetIsUnknown", async () => {
  const sheet = await new SheetOwner().print();
  await expect(holderOf(sheet, { fetch: new Line().cut(ALL.slice(2)).fetch }).check()).rejects.toMatchObject({ name: "TooFewNodesError" });

  const clock = vi.spyOn(Date, "now").mockReturnValue(Date.now() + 3_600_000);
  const error = await holderOf(sheet)
    .check()
    .catch((thrown) => thrown)
    .finally(() => clock.mockRestore());

  expect(error.name).toBe("TokenRejectedError");
  expect(error.nodes.get("node-1").refusal.clockAheadMs).toBeGreaterThan(3_000_000);
});

test("Vault_OpenedByASheet_OnlyListsAndReadsAndTheHistoryNamesTheSheet", async () => {
  const owner = await SheetOwner.withVault();
  const item = await owner.vault.put("P1234567", { name: "Passport" });
  const sheet = await owner.print({ kind: "drawer" });
  const vault = await openVaultBy(await holderOf(sheet, { login: owner.custodians }).open());

  await vault.refresh();
  expect([vault.isOpenedWithSheet, vault.list()]).toEqual([true, [item]]);
  expect(await (await vault.get(item.id)).data.text()).toBe("P1234567");
  for (const refused of [
    () => vault.put("x", { name: "x" }),
    () => vault.remove(item.id),
    () => vault.deleteAccount(),
    () => vault.replaceKeys(),
    () => vault.history(),
    () => vault.shares.sharedWithMe(),
    () => vault.asks.list(),
    () => vault.contacts.invitation(),
    () => vault.slots.list(),
  ]) {
    await expect(refused()).rejects.toMatchObject({ failure: "refused", cause: "openedWithSheet" });
  }

  const bySheet = async () => (await owner.vault.history()).events.filter((event) => event.sheet);
  await expect.poll(async () => (await bySheet()).length, { timeout: PATIENT.patienceMs, interval: 250 }).toBe(3);
  expect(await bySheet()).toMatchObject([
    { event: "read", sheet: { number: 1 }, item, isOwnReading: false },
    { event: "read", sheet: { number: 1 }, attribute: undefined, isOwnReading: false },
    { event: "keyringChanged", sheet: { number: 1 } },
  ]);

  await deleteSheet(owner, sheet);
  await expect(vault.get(item.id)).rejects.toMatchObject({ cause: "passRejected" });
  expect(await bySheet()).toMatchObject(Array(2).fill({ sheet: { number: undefined }, isOwnReading: false }));
});
