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

/** A walk cannot go on. Nothing is lost. Failures of nodes and vault are a `CustodyError` or a `VaultError`, as always. */
export class NewKeyError extends Error {
  override readonly name = "NewKeyError";

  /** @internal */
  constructor(
    readonly obstacle: NewKeyObstacle,
    /** With `nodesMissing`: these nodes, or the vault if it has not ended the logins. */
    readonly missing: readonly NodeId[] = [],
  ) {
    super([MESSAGES[obstacle], ...missing.map((node) => `${node} is missing`)].join("; "));
  }
}
