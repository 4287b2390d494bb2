/**
 * Lets a device finish the deletion of a sheet at nodes that were down (sheets.md, section 7, "Late Deletes"). By then the sheet's key may
 * be gone, so the device signs these Deletes in advance.
 */
import { fromBase64Url, toBase64Url } from "../base/base64.js";
import { fromHex } from "../base/bytes.js";
import { sheetNameOf } from "../cryptography/set-names.js";
import type { CustodianClient } from "../custody/client.js";
import type { NodeId } from "../custody/set.js";
import { Custody } from "../generated/custodian/v1/custody_pb.js";
import { RecordState } from "../generated/custodian/v1/messages_pb.js";
import { recordKeysOf } from "./recovery-key.js";
import type { LateDelete } from "./results.js";
import type { ShownSheet } from "./shown-sheets.js";
import { lacksSheet } from "./stopping.js";

/** @internal */
export function signLateDeletes({ number, header }: ShownSheet, nodes: readonly NodeId[], key: Uint8Array): LateDelete[] {
  const keys = recordKeysOf(key, header.recordId);
  const deletes = nodes.map((node) => {
    const signature = keys.owner.sign({ purpose: "delete", node, header, state: RecordState.ACTIVE });
    return { number, id: header.id, node, signature: toBase64Url(signature) };
  });
  keys.dispose();
  return deletes;
}

/**
 * Returns whether the node no longer has the sheet. A node whose database is behind refuses the call, so its Delete stays due.
 * @internal
 */
export async function sendLateDelete(custodians: CustodianClient, { number, id, node, signature }: LateDelete): Promise<boolean> {
  const operation = custodians.begin({}).in(sheetNameOf(custodians.custodians.id, number));
  const request = { recordId: fromHex(id), state: RecordState.ACTIVE, signature: fromBase64Url(signature) };
  return (await operation.call(node, Custody.method.delete, request)) !== undefined || lacksSheet(operation.outcomes.get(node));
}
