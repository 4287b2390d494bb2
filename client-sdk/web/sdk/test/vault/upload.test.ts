import { expect, test } from "vitest";
import { UploadWatchdog } from "../../src/vault/flows/upload.js";

const PIECES = Array.from({ length: 20 }, (_, index) => index + 1);

/** The number of the answer after which the upload gives up; -1 if it takes them all. */
function endOf(answers: number[]): number {
  const headway = new UploadWatchdog();
  return answers.findIndex((received) => !headway.note(received));
}

test("Upload_ReachesAnotherReplicaThreeTimes_BeginsAgainEachTime", () => {
  expect(endOf([...PIECES, 0, ...PIECES, 0, ...PIECES, 0, ...PIECES, 21])).toBe(-1);
});

test("Upload_TwoReplicasAnswerInTurn_GivesUp", () => {
  expect(endOf(PIECES.flatMap(() => [5, 0]))).toBe(10);
});

test("Upload_VaultKeepsNothing_GivesUp", () => {
  expect(endOf(PIECES.map(() => 0))).toBe(3);
});
