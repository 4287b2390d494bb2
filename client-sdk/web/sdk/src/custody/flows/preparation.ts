import { throwIfAborted } from "../../base/aborting.js";
import { zero } from "../../base/bytes.js";
import { Blinding } from "../../cryptography/oprf.js";
import { Custody } from "../../generated/custodian/v1/custody_pb.js";
import type { DepositRequest } from "../../generated/custodian/v1/messages_pb.js";
import { faulty } from "../../transport/outcome.js";
import { shortage } from "../account/description.js";
import { checkBeforeNewSecret } from "../secrets/stretching.js";
import type { TypedSecret } from "../secrets/typed-secret.js";
import type { NodeId } from "../set.js";
import type { NewRecord } from "./new-record.js";
import type { Operation } from "./operation.js";

/** The fields that every Deposit has. */
export type Deposit = Pick<DepositRequest, "sealedKey" | "maskedShare" | "header" | "envelope" | "depositSignature">;

/** Sends Prepare to these nodes, and makes the Deposit for each. It throws unless enough of them answer. No node stores anything. */
export async function prepare(
  operation: Operation,
  record: NewRecord,
  secret: TypedSecret,
  nodes: readonly NodeId[],
  needed = nodes.length,
): Promise<Map<NodeId, Deposit>> {
  const { header, envelope, keys } = record;
  const { accountId, recordId } = header;
  const deposits = new Map<NodeId, Deposit>();
  operation.report({ stage: "stretching", done: 0, total: 1 });
  await checkBeforeNewSecret(header.kdf, operation.settings.argon2id);
  const stretched = await secret.stretchedFor(header, operation.signal, operation.settings.argon2id);
  operation.settings.onStretched?.(header);
  await operation.run("preparing", nodes, async (node) => {
    const blinding = await Blinding.make({ accountId, recordId, node, stretched });
    const answer = await operation.call(node, Custody.method.prepare, { recordId, blinded: blinding.blinded }, operation.signal);
    const mask = answer && (await blinding.mask(answer.evaluated));
    if (answer && mask) {
      const maskedShare = record.maskedShare(node, mask);
      const depositSignature = keys.owner.sign({ purpose: "deposit", node, header, maskedShare });
      deposits.set(node, { sealedKey: answer.sealedKey, maskedShare, header: header.bytes, envelope, depositSignature });
    } else if (answer) {
      operation.note(node, faulty("its evaluation is no point of the curve"));
    }
    blinding.dispose();
    zero(mask);
    return deposits.has(node);
  });
  throwIfAborted(operation.signal);
  if (deposits.size < needed) {
    throw shortage(needed, deposits.size, operation.outcomes);
  }
  return deposits;
}
