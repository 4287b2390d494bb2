// Stage: web-rest
import { create } from "@bufbuild/protobuf";
import { p256 } from "@noble/curves/nist.js";
import { beforeAll, expect, test } from "vitest";
import { randomBytes } from "../../src/base/bytes.js";
import { makeHeader, parseHeader } from "../../src/cryptography/header.js";
import { ParticipantSchema, RecordState, RecordStatusSchema } from "../../src/generated/custodian/v1/messages_pb.js";
import { Line } from "../harness/line.js";
import { realm, User } from "../harness/user.js";
import { ALL, enrolled, OTHER_SECRET, SECRET, settled } from "./enrolled.js";

const LIARS = ["node-1", "node-2"];

const flip = (bytes: Uint8Array) => (bytes[0]! ^= 1);
const somePoint = () => p256.getPublicKey(p256.utils.randomSecretKey()).slice(1);
const changeHeader = (record: any, fields: object) => (record.header = makeHeader({ ...parseHeader(record.header), ...fields }).bytes);

let anna: Awaited<ReturnType<typeof enrolled>>;

beforeAll(async () => {
  anna = await enrolled();
});

async function recoverOver(line: Line) {
  const { key, report } = await settled(anna.user.device({ fetch: line.fetch }), SECRET);
  expect(key).toEqual(anna.key);
  return report;
}

test.each<[string, string, (answer: any) => unknown]>([
  ["Evaluate", "another point", (answer) => (answer.evaluated = somePoint())],
  ["Evaluate", "no point", (answer) => answer.evaluated.fill(0xff)],
  ["Evaluate", "another share", (answer) => flip(answer.maskedShare)],
  ["Evaluate", "a short signature", (answer) => (answer.depositSignature = answer.depositSignature.slice(1))],
  ["Evaluate", "another envelope", (answer) => flip(answer.envelope)],
  ["Evaluate", "a refresh", (answer) => (answer.$unknown = [{ no: 10, wireType: 0, data: Uint8Array.of(1) }])],
  ["Describe", "another name", (answer) => (answer.nodeId = "node-3")],
  ["Describe", "a record twice", (answer) => answer.records.push(answer.records[0])],
  ["Describe", "an unknown state", ({ records }) => (records[0].state = 9)],
  ["Describe", "later attempts without a restore", ({ records }) => (records[0].attemptsLater = 10)],
  ["Describe", "more attempts", ({ records }) => (records[0].attemptsRemaining = 11)],
  ["Describe", "another account", ({ records }) => changeHeader(records[0], { accountId: randomBytes(32) })],
  ["Describe", "another owner", ({ records }) => changeHeader(records[0], { ownerPublicKey: p256.Point.BASE.toBytes() })],
])("Recover_TwoNodesLie_GivesTheKeyAndNamesThem: %s, %s", async (method, _, lie) => {
  expect(await recoverOver(new Line().lie(LIARS, method, lie))).toMatchObject({ faulty: LIARS, confirmed: ALL });
});

test.each<[string, () => Response]>([
  ["no message", () => new Response("<html>", { headers: { "content-type": "text/html" } })],
  ["no end", () => new Response(new ReadableStream({ pull: (stream) => stream.enqueue(new Uint8Array(65536)) }))],
])("Recover_TwoNodesSendNoAnswerOfTheProtocol_GivesTheKeyAndNamesThem: %s", async (_, answer) => {
  expect((await recoverOver(new Line().on(LIARS, undefined, async () => answer()))).faulty).toEqual(LIARS);
});

test("Describe_TwoNodesAnnounceALockout_AreOutvoted", async () => {
  const line = new Line().lie(LIARS, "Describe", ({ records }) =>
    Object.assign(records[0], { attemptsRemaining: 0, retryAfterMs: 2n ** 62n }),
  );

  expect(await anna.user.device({ fetch: line.fetch }).describe()).toMatchObject({ attemptsLeft: 10, delayMs: 0, isExhausted: false });
});

test.each([true, false])("Recover_LiarsMakeUpANewerRecord_DoesNotTryTheSecretThere: the app accepts the key: %s", async (isAccepted) => {
  const participants = ["node-1", "node-2", "node-3"].map((nodeId, at) => create(ParticipantSchema, { nodeId, index: at + 1 }));
  const madeUp = { recordId: randomBytes(16), generation: 9n, threshold: 2, participants };
  const line = new Line().lie(LIARS, "Describe", ({ records }) => {
    changeHeader(records[0], madeUp);
    Object.assign(records[0], madeUp);
  });

  const { key, recovered } = await settled(anna.user.device({ fetch: line.fetch }, { ...realm.set, min_threshold: 2 }), SECRET, {
    accept: () => isAccepted,
  });

  expect(key).toEqual(anna.key);
  expect(recovered.leftovers).toMatchObject([{ nodes: LIARS, isHeld: true }]);
  expect(line.sent("Evaluate")).toEqual(ALL);
});

test("Recover_WrongSecretWithALiar_IsNotCalledCertain", async () => {
  const { device, line } = await enrolled();
  line.lie(["node-1"], "Evaluate", (answer) => flip(answer.maskedShare));

  await expect(device.recover(OTHER_SECRET)).rejects.toMatchObject({ name: "WrongSecretError", isCertain: false });
});

test("Enroll_ANodeClaimsAHugeGeneration_IsNotFollowed", async () => {
  const tombstone = create(RecordStatusSchema, { state: RecordState.DESTROYED, recordId: randomBytes(16), generation: 2n ** 61n });
  const line = new Line().lie(["node-1"], "Describe", ({ records }) => records.push(tombstone));

  expect((await new User().device({ fetch: line.fetch }).enroll(randomBytes(32), SECRET)).record.generation).toBe(1n);
});

test("Enroll_ANodeEvaluatesToNoPoint_StoresNothing", async () => {
  const line = new Line().lie(["node-1"], "Prepare", (answer) => answer.evaluated.fill(0xff));

  await expect(new User().device({ fetch: line.fetch }).enroll(randomBytes(32), SECRET)).rejects.toThrow(
    "node-1: its evaluation is no point",
  );
  expect(line.sent("Deposit")).toEqual([]);
});
