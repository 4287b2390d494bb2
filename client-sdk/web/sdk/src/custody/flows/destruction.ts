import type { SigningKey } from "../../cryptography/signatures.js";
import { Custody } from "../../generated/custodian/v1/custody_pb.js";
import type { Destruction } from "../account/account-view.js";
import type { NodeId } from "../set.js";
import type { Operation } from "./operation.js";

/**
 * Makes the calls that the rules on destroying allow. A crash in between leaves records that the next recovery finds again.
 * @param signerOf For a Retire, the owner of the record in effect. For a Delete, the record's own.
 * @returns The calls that succeeded.
 */
export async function destroy(
  operation: Operation,
  calls: readonly Destruction[],
  signerOf: (call: Destruction) => SigningKey | undefined,
): Promise<Destruction[]> {
  const done: Destruction[] = [];
  const stage = calls.some(({ call }) => call === "retire") ? "retiring" : "deleting";
  await operation.run(stage, nodesIn(calls), async (node) => {
    for (const call of calls.filter(({ report }) => report.node === node)) {
      const signer = signerOf(call);
      if (!signer || !(await send(operation, call, signer))) {
        return false;
      }
      done.push(call);
    }
    return true;
  });
  return done;
}

export function nodesIn(calls: readonly Destruction[]): NodeId[] {
  return [...new Set(calls.map(({ report }) => report.node))].sort();
}

async function send(operation: Operation, { call, report: { node, header, state } }: Destruction, signer: SigningKey): Promise<boolean> {
  const { recordId } = header;
  const answer = await (call === "retire"
    ? operation.call(node, Custody.method.retire, { recordId, signature: signer.sign({ purpose: "retire", node, header }) })
    : operation.call(node, Custody.method.delete, { recordId, state, signature: signer.sign({ purpose: "delete", node, header, state }) }));
  return answer !== undefined;
}
