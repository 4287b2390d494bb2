import { create } from "@bufbuild/protobuf";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { CHEAPEST } from "../../src/cryptography/header.js";
import { prepareStretching, stretch } from "../../src/custody/secrets/stretching.js";
import { KdfParametersSchema } from "../../src/generated/custodian/v1/messages_pb.js";

let started: NumberedWorker[];
/** So many workers never load. */
let silentOnes: number;

/** It answers with its own number. */
class NumberedWorker {
  readonly number = started.push(this);
  isEnded = false;
  onmessage?: (event: { data: Uint8Array }) => void;
  onerror?: () => void;

  readonly secrets: number[] = [];

  postMessage({ secret }: { secret: Uint8Array }): void {
    this.secrets.push(secret.length);
    if (this.number > silentOnes) {
      this.onmessage!({ data: Uint8Array.of(this.number) });
    }
  }

  terminate(): void {
    this.isEnded = true;
  }
}

const numberOfNext = async () => (await stretch(new Uint8Array(8), create(KdfParametersSchema, CHEAPEST)))[0];

beforeEach(() => {
  started = [];
  silentOnes = 0;
  vi.stubGlobal("Worker", NumberedWorker);
  // Node has an Argon2id of its own.
  vi.stubGlobal("SubtleCrypto", undefined);
  vi.spyOn(process, "getBuiltinModule").mockReturnValue(undefined);
});

afterEach(() => void vi.unstubAllGlobals().restoreAllMocks().useRealTimers());

test("Stretch_PreparedTwice_UsesOneEarlyWorkerForOneSecretAndEndsIt", async () => {
  prepareStretching();
  prepareStretching();
  expect(started).toHaveLength(1);

  expect(await Promise.all([numberOfNext(), numberOfNext()])).toEqual([1, 2]);
  expect(started.map(({ isEnded }) => isEnded)).toEqual([true, true]);
});

test("Stretch_TheEarlyWorkerWasNotLoaded_StartsAnother", async () => {
  prepareStretching();
  started[0]!.onerror!();

  expect(await numberOfNext()).toBe(2);
});

test("Stretch_TheFirstWorkerNeverLoads_GivesTheSecretOnlyToASecondOne", async () => {
  vi.useFakeTimers();
  silentOnes = 1;

  const [number] = await Promise.all([numberOfNext(), vi.runAllTimersAsync()]);

  expect(number).toBe(2);
  expect(started).toMatchObject([
    { secrets: [1], isEnded: true },
    { secrets: [1, 8], isEnded: true },
  ]);
});

test("Stretch_NoWorkerLoads_FailsAndEndsThemAll", async () => {
  vi.useFakeTimers();
  silentOnes = Infinity;

  await Promise.all([expect(numberOfNext()).rejects.toMatchObject({ name: "NotLoadedError" }), vi.runAllTimersAsync()]);

  expect(started.map(({ isEnded }) => isEnded)).toEqual([true, true, true]);
});
