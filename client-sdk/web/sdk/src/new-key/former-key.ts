/** A key that a former level still keeps, because a walk was broken off before its last step. */
import type { LeftoverRecord } from "../custody/results.js";
import { describe } from "../vault/flows/opening.js";
import { NewKeyError } from "./errors.js";
import type { FormerKeyOptions, NewKeyQuestions } from "./options.js";
import { RecordLevel } from "./record-level.js";
import { SavedKeys } from "./saved-keys.js";
import { fitsVault } from "./survey.js";

/**
 * Destroys the keys at a level that do not open the user's present vault. It offers each as a file. If one opens another vault of the user,
 * or a client did not make it, the user must save it. A record without attempts stays, because nobody can open or destroy it.
 * @returns False if the level keeps the vault's present key. That one stays.
 * @throws {NewKeyError | CustodyError | VaultError}
 */
export async function destroyFormerKey(options: FormerKeyOptions): Promise<boolean> {
  const { holder: kind, vault, ask } = options;
  if (kind === "own" || !vault) {
    throw new TypeError("vault should be given, and holder should be custodians or service");
  }
  const level = RecordLevel.of(kind, options, new SavedKeys(ask, vault, true));
  try {
    const { missing, canGiveBack, isLocked } = await level.look();
    if (missing.length > 0) {
      throw new NewKeyError("nodesMissing", missing);
    }
    if (!canGiveBack || isLocked) {
      return true;
    }
    // Without an account, every key would look like a former one.
    if (!(await describe(vault)).hasAccount) {
      throw new NewKeyError("vaultMissing");
    }
    const { root, unopened } = await level.giveBack((key) => fitsVault(key, vault));
    const isPresent = await fitsVault(root, vault);
    await giveUp(unopened, ask);
    await (isPresent ? level.destroyOthers() : level.destroyAll());
    return !isPresent;
  } finally {
    level.dispose();
  }
}

/** @internal */
export async function giveUp(records: readonly LeftoverRecord[], ask: NewKeyQuestions): Promise<void> {
  if (records.length > 0 && !(await ask.giveUpOthers?.(records))) {
    throw new NewKeyError("declined");
  }
}
