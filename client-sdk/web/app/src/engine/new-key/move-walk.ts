/**
 * Gives a vault a new root with another holder. It treats the former holder as a thief. It keeps no note of its progress: the new root names
 * the keys that must go, so any device that gets it sees what is left to do.
 */
import type { VaultClient } from "@custodian/client/vault";
import type { MoveStep } from "../../bridge/move-steps.js";

export type OnStep = (step: MoveStep) => void;

export interface NewHolder {
  deposit(root: Uint8Array): Promise<unknown>;
  /** Gets the root back. The holder zeroes it later. */
  recover(): Promise<Uint8Array>;
}

export interface Roots {
  /** It takes the place of a second root that an earlier try has left. */
  readonly former: Uint8Array;
  /** From `markRoot`. */
  readonly next: Uint8Array;
}

/** @param release Destroys the former root at its holder. */
export async function move(
  vault: VaultClient,
  { former, next }: Roots,
  holder: NewHolder,
  release: () => Promise<void>,
  onStep: OnStep,
): Promise<void> {
  onStep("withdraw");
  if (!vault.isRootChanging) {
    await vault.withdrawAll();
  }
  // From here on both roots open the vault, and it can only be read. After a crash, the former root begins again.
  onStep("addRoot");
  await vault.changeRoot(next, former);
  // After a crash in here, the new root goes on if its holder has it.
  onStep("deposit");
  await holder.deposit(next);
  onStep("recover");
  await finishMove(vault, await holder.recover(), release, onStep);
}

/** @param root The new root. It has just come back from its holder. */
export async function finishMove(vault: VaultClient, root: Uint8Array, release: () => Promise<void>, onStep: OnStep): Promise<void> {
  // From here on only the new root opens the vault.
  onStep("settle");
  await vault.settleRoot(root);
  onStep("replaceKeys");
  if (vault.hasFormerKeys) {
    await vault.replaceKeys();
  }
  // After a crash here, the former holder keeps a root that opens nothing.
  onStep("release");
  await release();
}
