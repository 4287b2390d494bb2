// Stage: web-rest
import { expect, onTestFinished, test, vi } from "vitest";
import { randomBytes } from "../../src/base/bytes.js";
import { parseHeader } from "../../src/cryptography/header.js";
import { TooLittleMemoryError } from "../../src/custody/errors.js";
import { TypedSecret } from "../../src/custody/secrets/typed-secret.js";
import { Line } from "../harness/line.js";
import { CHEAP, realm, User } from "../harness/user.js";
import { ALL, enrolled, OTHER_SECRET, SECRET, settled } from "./enrolled.js";

const DESTROYING = ["Retire", "Delete"];

/** The device dies when it has sent this call to these nodes: nothing else leaves it. */
function dieAfter(line: Line, method: string, reached: readonly string[]): void {
  const steps = ["Deposit", "Activate", "Retire", "Delete"];
  line.cut(
    ALL.filter((node) => !reached.includes(node)),
    method,
  );
  steps.slice(steps.indexOf(method) + 1).forEach((later) => line.cut(ALL, later));
}

test("Enroll_Again_IsRefusedAndTheFirstKeyStays", async () => {
  const { device, line, record } = await enrolled();

  await expect(device.enroll(randomBytes(32), OTHER_SECRET)).rejects.toMatchObject({ name: "AlreadyEnrolledError", record });
  expect(line.sent("Deposit")).toEqual([]);
});

test.each([undefined, "Deposit"])("Enroll_OneNodeMissesCalls_LeavesNothingAndWorksLater: %s", async (method) => {
  const line = new Line().cut(["node-5"], method);
  const device = new User().device({ fetch: line.fetch });

  await expect(device.enroll(randomBytes(32), SECRET)).rejects.toMatchObject({ isTransient: true });
  line.repair();

  expect(line.sent("Activate")).toEqual([]);
  expect(await device.describe()).toMatchObject({ record: undefined, leftovers: [] });
  expect((await device.enroll(randomBytes(32), SECRET)).isComplete).toBe(true);
});

test("ChangeSecret_Usually_LeavesOneRecordThatIsNoWeaker", async () => {
  const stretching = { ...CHEAP, iterations: 2 };
  const { device, line, key } = await enrolled({ stretching, maxAttempts: 5 });

  const changed = await device.changeSecret(SECRET, OTHER_SECRET);

  let kdf;
  line.lie(["node-1"], "Describe", ({ records }) => (kdf = parseHeader(records.find(({ header }: any) => header.length).header).kdf));
  const { recovered, report } = await settled(device, OTHER_SECRET);
  expect(changed).toMatchObject({ isComplete: true, active: ALL, stillHoldingOld: [], record: { generation: 2n, maxAttempts: 5 } });
  expect([recovered.privateKey, recovered.label, report.leftovers]).toEqual([key, "her key", []]);
  expect(kdf).toMatchObject(stretching);
});

test("NewRecord_UnderAWeakSecret_IsMadeOnlyIfThatIsThePresentOne", async () => {
  const [user, weak] = [new User(), "123456"];
  const device = user.device();
  await expect(device.enroll(randomBytes(32), weak)).rejects.toMatchObject({ name: "UnsupportedSecretError" });
  await user.device({ allowWeakSecret: true }).enroll(randomBytes(32), weak);
  const recover = async () => (await settled(device, weak)).recovered;

  await expect(device.changeSecret(weak, "654321")).rejects.toMatchObject({ name: "UnsupportedSecretError" });
  await expect(device.replace(await recover(), randomBytes(32), "654321")).rejects.toMatchObject({ name: "UnsupportedSecretError" });
  await device.renew(await recover(), weak);
  await device.replace(await recover(), randomBytes(32), weak);
  await device.changeSecret(weak, weak, { label: "another label" });

  expect(await recover()).toMatchObject({ label: "another label", record: { generation: 4n } });
});

const DEATHS: [string, number][] = [
  ["Deposit", 3],
  ["Activate", 0],
  ["Activate", 2],
  ["Retire", 0],
  ["Retire", 3],
];

test.each(DEATHS)("ChangeSecret_DeviceDies_TheNewSecretFinishesIt: after %s at %i nodes", async (method, count) => {
  const { user, device, line, key } = await enrolled();
  dieAfter(line, method, ALL.slice(0, count));
  await device.changeSecret(SECRET, OTHER_SECRET).catch(() => undefined);

  const { recovered, report } = await settled(user.device(), OTHER_SECRET);
  if (report.missingAt.length > 0) {
    expect(report.retired).toEqual([]);
    await user.device().renew(recovered, OTHER_SECRET);
  }

  expect(recovered.privateKey).toEqual(key);
  expect(await user.device().describe()).toMatchObject({ leftovers: [], missingAt: [], attemptsLeft: 10 });
});

test("ChangeSecret_DeviceDiesAfterDepositAt2Nodes_TheOldSecretStillRecovers", async () => {
  const { user, device, line, key } = await enrolled();
  dieAfter(line, "Deposit", ALL.slice(0, 2));
  await expect(device.changeSecret(SECRET, OTHER_SECRET)).rejects.toMatchObject({ name: "EnrollmentRefusedError" });

  expect((await settled(user.device(), SECRET)).recovered).toMatchObject({ privateKey: key, leftovers: [] });
});

test("Change_AnotherRecordMayHoldAnotherKey_IsRefusedAndDestroysNothing", async () => {
  const { user, device, line, key } = await enrolled();
  const newKey = randomBytes(32);
  dieAfter(line, "Activate", []);
  const { record } = await device.replace((await settled(device, SECRET)).recovered, newKey, OTHER_SECRET);
  line.repair();

  const { recovered } = await settled(device, SECRET);

  const refusal = { name: "SeveralKeysError", leftovers: [{ record, isHeld: true, isNewer: true }] };
  expect(recovered).toMatchObject({ privateKey: key, leftovers: refusal.leftovers });
  await expect(device.renew(recovered, SECRET)).rejects.toMatchObject(refusal);
  await expect(device.delete(recovered)).rejects.toMatchObject(refusal);
  expect(line.calls.filter(({ method }) => DESTROYING.includes(method))).toEqual([]);
  expect((await settled(user.device(), OTHER_SECRET)).key).toEqual(newKey);
});

test("Replace_KeepingTheFormerRecord_GivesEitherKeyUntilItIsRetired", async () => {
  const { device, line, key, record } = await enrolled();
  const newKey = randomBytes(32);
  await device.replace((await settled(device, SECRET)).recovered, newKey, SECRET, { keepFormerRecord: true });

  const former = await settled(device, SECRET, { accept: ({ length }) => length === key.length });
  const { recovered } = await settled(device, SECRET);
  line.cut(["node-5"]);
  const early = await device.retire(recovered, [record.id]);
  line.repair();

  expect([former.key, recovered.privateKey]).toEqual([key, newKey]);
  expect([early.isComplete, line.sent("Retire")]).toEqual([false, []]);
  expect(await device.retire(recovered, [record.id])).toMatchObject({ isComplete: true, remaining: [] });
  expect((await settled(device, SECRET, { accept: () => false })).recovered).toMatchObject({
    privateKey: newKey,
    isAccepted: false,
    leftovers: [],
  });
});

test("Recover_AppRefusesTheKeyOfAPendingRecord_DoesNotPutItIntoEffect", async () => {
  const { device, line, key, record } = await enrolled();
  dieAfter(line, "Activate", []);
  await device.replace((await settled(device, SECRET)).recovered, randomBytes(32), SECRET);
  line.repair();

  expect((await settled(device, SECRET, { accept: ({ length }) => length === key.length })).key).toEqual(key);
  expect((await device.describe()).record).toEqual(record);
});

test("Replace_GivingUpTheOtherRecord_LeavesOnlyTheNewOne", async () => {
  const { device, record } = await enrolled();
  const other = await device.replace((await settled(device, SECRET)).recovered, randomBytes(32), OTHER_SECRET, { keepFormerRecord: true });
  const { recovered } = await settled(device, SECRET, { record: record.id });

  const changed = await device.replace(recovered, randomBytes(32), SECRET, { giveUp: [other.record.id] });

  expect(await device.describe()).toMatchObject({ record: changed.record, leftovers: [] });
});

test("Replace_AfterAnotherDeviceChangedTheRecord_IsRefused", async () => {
  const { user, device } = await enrolled();
  const { recovered } = await settled(device, SECRET);
  await user.device().changeSecret(SECRET, OTHER_SECRET);

  await expect(device.replace(recovered, randomBytes(32), SECRET)).rejects.toMatchObject({ name: "RecordChangedError" });
});

test("Renew_AfterAMoveToOtherNodes_KeepsTheKeyAlsoIfItIsDisposedAtOnce", async () => {
  const [one, two, three, four] = realm.set.nodes;
  const { user, key } = await enrolled({}, { ...realm.set, threshold: 2, nodes: [one, two, three] });
  const device = user.device({}, { ...realm.set, threshold: 2, nodes: [{ ...one, retired: true }, two, three, four] });
  const { recovered, report } = await settled(device, SECRET);

  await expect(device.renew(recovered, OTHER_SECRET)).rejects.toThrow(RangeError);
  const renewal = device.renew(recovered, SECRET);
  recovered.dispose();

  expect(report.missingAt).toEqual(["node-4"]);
  expect(await renewal).toMatchObject({ isComplete: true, active: ["node-2", "node-3", "node-4"] });
  expect(await settled(device, SECRET)).toMatchObject({ key, report: { leftovers: [], missingAt: [] } });
});

test("Delete_BrokenOffAtMostNodes_IsFinishedByTheSameRecovery", async () => {
  const { device, line } = await enrolled();
  const { recovered } = await settled(device, SECRET);
  line.cut(["node-5"], "Delete");

  expect(await device.delete(recovered)).toMatchObject({ isComplete: false, remaining: ["node-5"] });
  line.repair();
  expect(await device.delete(recovered)).toMatchObject({ isComplete: true });
  expect(await device.describe()).toMatchObject({ record: undefined, leftovers: [] });
});

test("Delete_GivingUpANewerRecordInEffect_IsRefusedUntilAChangeHasRemovedIt", async () => {
  const { device, line, record } = await enrolled();
  const other = await device.replace((await settled(device, SECRET)).recovered, randomBytes(32), OTHER_SECRET, { keepFormerRecord: true });
  const { recovered } = await settled(device, SECRET, { record: record.id });
  const giveUp = [other.record.id];

  await expect(device.delete(recovered, { giveUp })).rejects.toMatchObject({ name: "SeveralKeysError", leftovers: [{ isNewer: true }] });
  expect(line.sent("Delete")).toEqual([]);

  await device.renew(recovered, SECRET, { giveUp });
  expect(await device.delete((await settled(device, SECRET)).recovered)).toMatchObject({ isComplete: true });
});

test("Renew_RecordIsPendingAtTooFewNodes_DoesNotPutItIntoEffect", async () => {
  const [user, failing, line] = [new User(), new Line(), new Line().cut(ALL, "Confirm")];
  const device = user.device({ fetch: line.fetch });
  // The enrolment fails, and takes its record back at all nodes but one. Meanwhile another device recovers it.
  let recovery: ReturnType<typeof settled> | undefined;
  failing.cut(["node-5"], "Deposit").cut(["node-1"], "Delete");
  failing.on(ALL, "Delete", (_, send) => (recovery ??= settled(device, SECRET)).then(send));
  await expect(user.device({ fetch: failing.fetch }).enroll(randomBytes(32), SECRET)).rejects.toThrow();

  await expect(device.renew((await recovery!).recovered, SECRET)).rejects.toMatchObject({ name: "RecordChangedError" });

  expect(line.sent("Activate")).toEqual([]);
});

test("Recover_AppZeroesTheBytesThatItWasShown_StillGivesTheKey", async () => {
  const { device, key } = await enrolled();

  expect((await settled(device, SECRET, { accept: (shown) => shown.fill(0).length > 0 })).key).toEqual(key);
});

test("Recover_NewerRecordNeedsTooMuchMemory_StillOpensTheOlderOne", async () => {
  const { device, key } = await enrolled();
  await device.replace((await settled(device, SECRET)).recovered, randomBytes(32), OTHER_SECRET, { keepFormerRecord: true });
  const stretching = vi.spyOn(TypedSecret.prototype, "stretchedFor");
  onTestFinished(() => stretching.mockRestore());

  // The newer record is tried first.
  stretching.mockRejectedValueOnce(new TooLittleMemoryError(1048576));
  await expect(device.recover(OTHER_SECRET)).rejects.toThrow(TooLittleMemoryError);
  stretching.mockRejectedValueOnce(new TooLittleMemoryError(1048576));
  expect((await settled(device, SECRET)).recovered).toMatchObject({ privateKey: key, leftovers: [{ isNewer: true }] });
});
