/** Checks that a device computes what all other devices compute. It asks no server, and uses no secret. */
import type { FilesOptions } from "../account/files.js";
import { checkAtUsualCost } from "../custody/secrets/stretching.js";
import { checkCurve, checkEnvelope, checkRandom, checkRuntime, checkStorage } from "./checks.js";
import { checkNfkc, COMMON_FORMS, RECENT_FORMS } from "./nfkc.js";

export interface SelfTestCheck {
  readonly name: string;
  /** Undefined if the check has passed. */
  readonly problem?: string;
  /** How long the check took. Argon2id runs at the default cost, so each unlocking takes at least that long. */
  readonly ms: number;
}

export interface SelfTestReport {
  readonly hasPassed: boolean;
  readonly checks: readonly SelfTestCheck[];
}

/**
 * Run this on a real phone of each system before you ship. It throws nothing.
 * @param options Those that the app passes to `CustodianAccount.fromFiles`.
 */
export async function selfTest({ argon2id, storage }: Pick<FilesOptions, "argon2id" | "storage"> = {}): Promise<SelfTestReport> {
  const checks = [
    await run("runtime", checkRuntime),
    await run("NFKC", () => checkNfkc(COMMON_FORMS, false)),
    await run("NFKC of recent characters", () => checkNfkc(RECENT_FORMS, true)),
    await run("random bytes", checkRandom),
    await run("Argon2id", () => checkAtUsualCost(argon2id)),
    await run("P-256", checkCurve),
    await run("AES-GCM", checkEnvelope),
    await run("storage", () => checkStorage(storage)),
  ];
  return { hasPassed: checks.every(({ problem }) => problem === undefined), checks };
}

async function run(name: string, check: () => void | Promise<void>): Promise<SelfTestCheck> {
  const began = Date.now();
  try {
    await check();
    return { name, ms: Date.now() - began };
  } catch (thrown) {
    return { name, ms: Date.now() - began, problem: String(thrown) };
  }
}
