/** Stopping and resuming need only the login. */
import { fromHex } from "../base/bytes.js";
import type { CustodianClient } from "../custody/client.js";
import type { CallOptions } from "../custody/options.js";
import { sheetNameOf, sheetNumberOf } from "../custody/protocol/set-names.js";
import type { NodeOutcomes } from "../custody/results.js";
import type { NodeId } from "../custody/set.js";
import { Custody } from "../generated/custodian/v1/custody_pb.js";
import { faulty, type NodeOutcome } from "../transport/outcome.js";
import { readStatus } from "./node-sheets.js";
import type { SheetChange, SheetName } from "./results.js";

/**
 * Ends a claim, and refuses further ones until {@link resumeSheet}. The sheet is stopped only when the result is complete. With a vault,
 * call `tidySheets` afterwards: it removes the sheet's pass.
 */
export async function stopSheet(custodians: CustodianClient, sheet: SheetName, options: CallOptions = {}): Promise<SheetChange> {
  return atAllNodes("stop", custodians, sheet, options);
}

/** Lets a stopped sheet be claimed again. A node does that once a day. With a vault, call `tidySheets` afterwards: it adds the pass. */
export async function resumeSheet(custodians: CustodianClient, sheet: SheetName, options: CallOptions = {}): Promise<SheetChange> {
  return atAllNodes("resume", custodians, sheet, options);
}

/** @internal */
export function changeOf(missing: readonly NodeId[], nodes: NodeOutcomes): SheetChange {
  const waits = missing.flatMap((node) => nodes.get(node)?.refusal?.retryAfterMs ?? []);
  return {
    isComplete: missing.length === 0,
    missing: [...new Set(missing)].sort(),
    retryAfterMs: waits.length > 0 ? Math.max(...waits) : undefined,
    nodes,
  };
}

/** @internal */
export function lacksSheet(outcome: NodeOutcome | undefined): boolean {
  return outcome?.isUnknownCall ?? ["RECORD_NOT_FOUND", "RECORD_DESTROYED"].includes(outcome?.refusal?.reason ?? "");
}

/** @internal */
export function checkName({ number, id }: SheetName): void {
  if (sheetNumberOf(sheetNameOf("set", number)) !== number || !/^[0-9a-f]{32}$/.test(id)) {
    throw new RangeError("sheet should have a number from 1 to 9, and an id of 32 hexadecimal digits");
  }
}

/** It asks for no list first, so a slow node cannot hold back the Stop at the others. A node without the sheet has nothing to do. */
async function atAllNodes(
  call: "stop" | "resume",
  custodians: CustodianClient,
  sheet: SheetName,
  options: CallOptions,
): Promise<SheetChange> {
  checkName(sheet);
  const operation = custodians.begin(options).in(sheetNameOf(custodians.custodians.id, sheet.number));
  const missing = await Promise.all(
    operation.set.nodes.map(async ({ id: node }) => {
      const answer = await operation.call(node, Custody.method[call], { recordId: fromHex(sheet.id) }, options.signal);
      const state = readStatus(answer)?.state;
      if (state && (state === "stopped") === (call === "stop")) {
        return [];
      }
      if (answer) {
        operation.note(node, faulty(`it took the ${call}, and shows another state`));
      } else if (lacksSheet(operation.outcomes.get(node))) {
        operation.excuse(node);
        return [];
      }
      return [node];
    }),
  );
  options.signal?.throwIfAborted();
  return changeOf(missing.flat(), operation.outcomes);
}
