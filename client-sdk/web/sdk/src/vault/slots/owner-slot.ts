import { equalBytes, zero } from "../../base/bytes.js";
import { Vault } from "../../generated/custodian/vault/v1/vault_pb.js";
import type { Session } from "../account/session.js";
import { VaultError } from "../errors.js";
import { keyOfRoot } from "../formats/keyring.js";
import { type OwnerSlot, ownerSlots } from "../formats/owner-slot.js";

/**
 * Stores the owner slot, if this is the account's one root. The slot names the last Change, so the vault refuses it if the session is
 * out of date. Only then does this refresh the session, and try once more.
 * @returns False also if another device was faster.
 */
export async function putOwnerSlot(session: Session, root: Uint8Array, content: Omit<OwnerSlot, "v" | "change">): Promise<boolean> {
  const key = keyOfRoot(root, session.account.vault);
  const putUnder = async (keyOfSession: Uint8Array): Promise<boolean> => {
    if (session.isReadOnly || !equalBytes(key, keyOfSession)) {
      return false;
    }
    const slot = await ownerSlots.sign({ v: 1, ...content, change: session.state.lastChange ?? "" }, (await session.openKeyring()).signing);
    return session.calls.unary(Vault.method.putSlot, { slot }).then(() => true, refusedAsFalse);
  };
  const putting = session.inTurn(async (turn) => (await putUnder(turn.key)) || turn.refresh().then(() => putUnder(turn.key)));
  return putting.finally(() => zero(key));
}

function refusedAsFalse(thrown: unknown): false {
  const outcome = thrown instanceof VaultError ? thrown.outcome : undefined;
  if (["CHANGED", "BAD_SIGNATURE", "RECORD_NOT_FOUND"].includes(outcome?.refusal?.reason ?? "")) {
    return false;
  }
  throw thrown;
}
