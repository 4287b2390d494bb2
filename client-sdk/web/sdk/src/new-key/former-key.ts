/** Destroys a replaced key that the custodians or the service still keep, because its replacement was interrupted before the last step. */
import type { LeftoverRecord } from "../custody/results.js";
import { describe } from "../vault/flows/opening.js";
import { NewKeyError } from "./errors.js";
import type { FormerKeyOptions, NewKeyQuestions } from "./options.js";
import { RecordLevel } from "./record-level.js";
import { SavedKeys } from "./saved-keys.js";
import { fitsVault } from "./survey.js";

/**
 * Destroys the keys at the custodians or the service (`options.holder`) that do not open the user's present vault. It first offers each key
 * as a file. The user must save a key that opens another of their vaults, or that neither an SDK nor `custody` generated. A record with no
 * attempts left stays, because nobody can open or destroy it.
 * @returns False if those nodes keep the vault's present key, which is not destroyed.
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
    // If the user has no vault, nothing shows which key is still needed. So no key is destroyed.
    if (!(await describe(vault)).hasAccount) {
      throw new NewKeyError("vaultMissing");
    }
    const { root, unopened } = await level.giveBack((key) => fitsVault(key, vault));
    const isPresent = await fitsVault(root, vault);
    await giveUp(unopened, ask);
    if (isPresent) {
      await level.destroyOthers();
    } else {
      await level.destroyAll();
    }
    return !isPresent;
  } finally {
    level.dispose();
  }
}

/**
 * Asks the user whether these records may be destroyed, and throws unless they agree.
 * @internal
 */
export async function giveUp(records: readonly LeftoverRecord[], ask: NewKeyQuestions): Promise<void> {
  if (records.length > 0 && !(await ask.giveUpOthers?.(records))) {
    throw new NewKeyError("declined");
  }
}
