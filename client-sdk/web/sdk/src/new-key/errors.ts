import type { NodeId } from "../custody/set.js";
import type { NewKeyObstacle } from "./rule.js";

const MESSAGES: Record<NewKeyObstacle, string> = {
  nodesMissing: "the walk needs every node",
  custodiansKeepKey: "the custodians keep another key of this user",
  serviceLocked: "the service's record does not open; name another holder for the new key",
  wrongKey: "this is not the key that the walk needs",
  vaultMissing: "the walk needs the user's vault, and finds none",
  cannotUndo: "the walk cannot be undone with this key; finish it, or begin again",
  abandonedKeyFile: "the custodians or the service still keep a key, so this key file may be from an abandoned move",
  declined: "the user has not agreed that a key is destroyed",
};

/**
 * The replacement of a key cannot continue, and `obstacle` says why. Nothing is lost. A failure of the nodes or the vault is a
 * `CustodyError` or a `VaultError` instead.
 */
export class NewKeyError extends Error {
  override readonly name = "NewKeyError";

  /**
   * Creates the error with a message that names the obstacle and the missing nodes.
   * @internal
   */
  constructor(
    readonly obstacle: NewKeyObstacle,
    /** For the obstacle `nodesMissing`: the nodes that failed. It also names the vault if the vault has not ended the older logins. */
    readonly missing: readonly NodeId[] = [],
  ) {
    super([MESSAGES[obstacle], ...missing.map((node) => `${node} is missing`)].join("; "));
  }
}
