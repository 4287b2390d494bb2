import { zero } from "../base/bytes.js";
import { rootInFile } from "../keys/roots.js";
import { copyOf } from "./listing.js";
import type { OwnerOptions } from "./options.js";

/**
 * A copy of the owner's key, for the caller to zero. An editor may have changed the line ends of a key file. A sheet holds the spelling that
 * opens the vault, because its holder has no other.
 */
export async function keyOf({ key, vault }: OwnerOptions): Promise<Uint8Array> {
  const given = copyOf(key);
  const normalised = rootInFile(given);
  let kept: Uint8Array | undefined;
  try {
    return (kept = vault && (await vault.passes.isRoot(normalised)) ? normalised : given);
  } finally {
    zero(...[given, normalised].filter((spelling) => spelling !== kept));
  }
}
