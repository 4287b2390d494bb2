import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { create } from "@bufbuild/protobuf";
import { expect, test } from "vitest";
import { randomBytes } from "../../src/base/bytes.js";
import { Enrolment } from "../../src/custody/flows/enrolment.js";
import { usualState } from "../../src/custody/flows/usual-state.js";
import type { CustodyProgress } from "../../src/entries/custody.js";
import { SecretPayloadSchema } from "../../src/generated/custodian/v1/messages_pb.js";
import { Line } from "../harness/line.js";
import { custody, realm, User } from "../harness/user.js";
import { ALL, enrolled, OTHER_SECRET, SECRET, settled } from "./enrolled.js";

test("Recover_OnANewDevice_GivesTheKeyAndTheAttemptBack", async () => {
  const { device, key } = await enrolled();
  const progress: CustodyProgress[] = [];

  const session = await device.prepareRecovery({ progress: (step) => progress.push(step) });
  const recovered = await session.recover(SECRET);

  expect(session.account).toMatchObject({ attemptsLeft: 10, delayMs: 0 });
  expect(recovered).toMatchObject({ privateKey: key, label: "her key", leftovers: [], isAccepted: true });
  expect(await recovered.settlement).toMatchObject({ confirmed: ALL, faulty: [], missingAt: [], foreignAttempts: new Map() });
  expect([...new Set(progress.map(({ stage }) => stage))]).toEqual(["describing", "stretching", "evaluating", "confirming"]);
  expect((await device.describe()).attemptsLeft).toBe(10);
  recovered.dispose();
  expect(recovered.privateKey).toEqual(new Uint8Array(64));
});

test("Recover_StoredKeyOfOnlyZeros_OpensAndGetsANewSecret", async () => {
  const [device, zeros] = [new User().device(), new Uint8Array(32)];
  const operation = device.begin({});
  await Enrolment.run(operation, await usualState(operation), create(SecretPayloadSchema, { secret: zeros }), device.newSecret(SECRET));

  await device.changeSecret(SECRET, OTHER_SECRET);

  expect((await device.recover(OTHER_SECRET)).privateKey).toEqual(zeros);
});

test("PrepareRecovery_AnotherDeviceThenChangesTheSecret_TriesOnlyTheNewRecord", async () => {
  const { user, device, line, key } = await enrolled();
  const session = await device.prepareRecovery();
  await user.device().changeSecret(SECRET, OTHER_SECRET);

  const recovered = await session.recover(OTHER_SECRET);

  expect(recovered.privateKey).toEqual(key);
  expect(await recovered.settlement).toMatchObject({ confirmed: ALL });
  expect(line.sent("Evaluate")).toEqual(ALL);
});

test("Recover_TwoNodesHang_DoesNotWaitForThemAndConfirmsThemLate", async () => {
  const { device, line, key } = await enrolled();
  const release = line.hold(["node-1", "node-4"]);

  const recovered = await device.recover(SECRET);
  release();

  expect(recovered.privateKey).toEqual(key);
  expect((await recovered.settlement).confirmed).toEqual(ALL);
});

test("Recover_ThreeNodesAreDown_SaysSoAndCostsNoAttempt", async () => {
  const { device, line } = await enrolled();
  line.cut(ALL.slice(2));

  await expect(device.recover(SECRET)).rejects.toMatchObject({ name: "TooFewNodesError", needed: 3, answered: 2, isTransient: true });
  expect(line.sent("Evaluate")).toEqual([]);
});

test("Recover_NobodyEnrolled_IsNotFoundOnlyIfEnoughNodesSaySo", async () => {
  const line = new Line().cut(ALL.slice(3));
  const device = new User().device({ fetch: line.fetch });

  await expect(device.prepareRecovery()).rejects.toMatchObject({ name: "RecordNotFoundError" });
  line.cut(["node-1"]);
  await expect(device.prepareRecovery()).rejects.toMatchObject({ name: "TooFewNodesError" });
});

test("Recover_AnswersAreLost_SendsAgainForOneAttempt", async () => {
  const { device, line } = await enrolled();
  const lost = new Set<string>();
  line.on(ALL, "Evaluate", async ({ node }, send) => {
    const response = await send();
    return lost.has(node) ? response : Promise.reject(new TypeError(`lost ${lost.add(node).size}`));
  });

  await expect(device.recover(OTHER_SECRET)).rejects.toMatchObject({ name: "WrongSecretError", attemptsLeft: 9, isCertain: true });
});

test("Recover_ThreeWrongSecrets_NamesTheWaitAndSendsNoFourth", async () => {
  const { user, line } = await enrolled();
  // The delay is the node's. The line adds to it, so that it cannot end on a slow machine.
  line.lie(ALL, "Describe", ({ records: [record] }) => record.attemptsUsed === 3 && (record.retryAfterMs += 3_600_000n));
  const session = await user.device({ fetch: line.fetch }).prepareRecovery();

  await expect(session.recover(OTHER_SECRET)).rejects.toMatchObject({ attemptsLeft: 9, delayMs: 0 });
  await expect(session.recover(OTHER_SECRET)).rejects.toMatchObject({ attemptsLeft: 8, delayMs: 0 });
  await expect(session.recover(OTHER_SECRET)).rejects.toSatisfy(({ delayMs }) => delayMs >= 3_600_000);
  await expect(session.recover(SECRET)).rejects.toMatchObject({ name: "LockedError", attemptsLeft: 7, isExhausted: false });
  expect(line.sent("Evaluate")).toHaveLength(15);
});

test("Recover_AfterAGuessFromElsewhere_ReportsItAndNotHerOwnTypo", async () => {
  const { user, device } = await enrolled();
  await expect(user.device().recover(OTHER_SECRET)).rejects.toThrow("wrong");
  await expect(device.recover(OTHER_SECRET)).rejects.toThrow("wrong");

  const { report } = await settled(device, SECRET);

  expect(report.foreignAttempts).toEqual(new Map(ALL.map((node) => [node, 1])));
});

test("FreshStart_AllAttemptsAreUsedUp_WorksUnderTheNumberThatSheNames", async () => {
  const { device, key } = await enrolled({ maxAttempts: 1 });
  await expect(device.recover(OTHER_SECRET)).rejects.toMatchObject({ attemptsLeft: 0 });

  await device.forRestart(2).enroll(key, OTHER_SECRET);

  await expect(device.recover(OTHER_SECRET)).rejects.toMatchObject({ name: "LockedError", isExhausted: true, isTransient: false });
  expect([...(await device.describeRestarts()).keys()]).toEqual([2]);
  expect((await settled(device.forRestart(2), OTHER_SECRET)).key).toEqual(key);
});

test("Recover_CancelledWhileItStretches_CostsNoAttempt", async () => {
  const { device, line } = await enrolled();
  const cancel = new AbortController();

  const recovery = device.recover(SECRET, { signal: cancel.signal, progress: ({ stage }) => stage === "stretching" && cancel.abort() });

  await expect(recovery).rejects.toMatchObject({ name: "AbortError" });
  expect(line.sent("Evaluate")).toEqual([]);
});

test("Recover_AppFailsAfterTheRightSecret_StillGivesTheAttemptBack", async () => {
  const { device } = await enrolled();

  await expect(device.recover(SECRET, { accept: () => Promise.reject(new Error("the vault is down")) })).rejects.toThrow("vault");

  expect((await device.describe()).attemptsLeft).toBe(10);
});

test("Describe_TokenForAnotherNodeOrUser_IsNotSent", async () => {
  const [user, stranger, line] = [new User(), new User(), new Line()];
  const first = await user.token("node-1");
  const foreign = await stranger.token("node-5");

  const { nodes, absence } = await user.device({ fetch: line.fetch, token: (node) => (node === "node-5" ? foreign : first) }).describe();

  expect(line.sent("Describe")).toEqual(["node-1"]);
  expect([nodes.get("node-2")!.explanation, nodes.get("node-5")!.explanation]).toEqual([
    expect.stringContaining("aud"),
    expect.stringContaining("user"),
  ]);
  expect(absence!.name).toBe("TokenRejectedError");
});

test("Describe_NodesRefuseTheToken_GivesTheirReason", async () => {
  const user = new User();

  const { nodes, absence } = await user.device({ token: async (node) => `${(await user.token(node)).slice(0, -8)}AAAAAAAA` }).describe();

  expect(nodes.get("node-1")!.refusal).toMatchObject({ reason: "TOKEN_REJECTED", requestId: expect.stringMatching(/^[0-9a-f]{16}$/) });
  expect(absence!.name).toBe("TokenRejectedError");
});

test("Recover_EnrolledByTheCommand_AndTheOtherWayRound", async () => {
  const [user, key, newKey] = [new User(), randomBytes(64), randomBytes(64)];
  const home = await user.home();
  const options = ["--set", join(realm.folder, "custodians.json"), "--secret-stdin"];
  await writeFile(join(home, "first.key"), key);
  await custody(home, ["enroll", "--key", "first.key", ...options], SECRET);

  const { recovered } = await settled(user.device(), SECRET);
  await user.device().replace(recovered, newKey, OTHER_SECRET);
  await custody(home, ["recover", "--out", "second.key", ...options], OTHER_SECRET);

  expect(recovered.privateKey).toEqual(key);
  expect(new Uint8Array(await readFile(join(home, "second.key")))).toEqual(newKey);
});
