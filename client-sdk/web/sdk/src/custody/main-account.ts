import { toHex } from "../base/bytes.js";
import { accountIdOf } from "../cryptography/header.js";
import { ownNameOf } from "../cryptography/set-names.js";
import type { User } from "../transport/token.js";

/**
 * The id of a login's main account, as a node's webhook has it in `account`: 64 hexadecimal digits. Store it beside each user.
 * @param setId The `set_id`. A fresh start's `set_id` gives the same result.
 * @param user The token's `iss`, and its `sub` or the claim that the nodes take in its place.
 */
export function mainAccountOf(setId: string, user: User): string {
  return toHex(accountIdOf(ownNameOf(setId), user));
}
