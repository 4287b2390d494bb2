import { readFile } from "node:fs/promises";
import { expect } from "vitest";
import type { User } from "../harness/user.js";

export const appFile = (name: string) => readFile(new URL(`apps/${name}`, import.meta.url), "utf8");

/** Checks the result of apps/story.ts. This process must get the same key, from another spelling of the last secret. */
export async function expectStory(told: unknown, user: User): Promise<void> {
  const recovered = await user.device().recover("caf\u00E9 by the field");
  await recovered.settlement;
  const key = String(recovered.privateKey);

  expect(told).toEqual({ status: "new", attemptsLeft: 9, warnings: [], hasHistory: true, keys: [key, key, key] });
}
