import type { SigningKey } from "../../cryptography/signatures.js";
import { Custody } from "../../generated/custodian/v1/custody_pb.js";
import type { Destruction } from "../account/account-view.js";
import type { NodeId } from "../set.js";
import type { Operation } from "./operation.js";

/**
 * Sends the Retire and Delete calls that `destroying.ts` has chosen. A crash in between leaves records that the next recovery finds again.
 * @param signerOf Gives the owner key that signs a call: the ACTIVE record's for a Retire, and the deleted record's for a Delete.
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
