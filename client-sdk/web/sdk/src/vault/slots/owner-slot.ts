import { equalBytes, zero } from "../../base/bytes.js";
import { Vault } from "../../generated/custodian/vault/v1/vault_pb.js";
import type { Session } from "../account/session.js";
import { VaultError } from "../errors.js";
import { keyOfRoot } from "../formats/keyring.js";
import { type OwnerSlot, ownerSlots } from "../formats/owner-slot.js";

/**
 * Stores the owner slot, if this is the account's one root. It tries once: the next recovery tries again.
 * @returns False also if another device was faster, or if the vault is older than this kind of slot.
 */
export async function putOwnerSlot(session: Session, root: Uint8Array, content: Omit<OwnerSlot, "v" | "change">): Promise<boolean> {
  const key = keyOfRoot(root, session.account.vault);
  const putting = session.inTurn(async (turn) => {
    await turn.refresh();
    if (session.isReadOnly || !equalBytes(key, turn.key)) {
      return false;
    }
    const slot = await ownerSlots.sign({ v: 1, ...content, change: session.state.lastChange ?? "" }, (await session.openKeyring()).signing);
    await session.calls.unary(Vault.method.putSlot, { slot });
    return true;
  });
  return putting.catch(refusedAsFalse).finally(() => zero(key));
}

function refusedAsFalse(thrown: unknown): false {
  const outcome = thrown instanceof VaultError ? thrown.outcome : undefined;
  if (outcome?.isUnknownCall || ["INVALID_REQUEST", "CHANGED"].includes(outcome?.refusal?.reason ?? "")) {
    return false;
  }
  throw thrown;
}
