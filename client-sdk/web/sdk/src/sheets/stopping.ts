/** Stopping and resuming need only the login. */
import { throwIfAborted } from "../base/aborting.js";
import { fromHex } from "../base/bytes.js";
import { nodesOf } from "../cryptography/header.js";
import { sheetNameOf, sheetNumberOf } from "../cryptography/set-names.js";
import type { CustodianClient } from "../custody/client.js";
import type { CallOptions } from "../custody/options.js";
import type { NodeOutcomes } from "../custody/results.js";
import type { NodeId } from "../custody/set.js";
import { Custody } from "../generated/custodian/v1/custody_pb.js";
import { faulty, type NodeOutcome } from "../transport/outcome.js";
import { askForSheets } from "./listing.js";
import { readStatus } from "./node-sheets.js";
import type { SheetChange, SheetName } from "./results.js";
import { type Answers, marginOf, shownIn } from "./shown-sheets.js";

/**
 * Ends a claim, and refuses further ones until {@link resumeSheet}. Repeat it until the result is complete, also once it is in effect. With
 * a vault, call `tidySheets` afterwards: it removes the sheet's pass.
 */
export async function stopSheet(custodians: CustodianClient, sheet: SheetName, options: CallOptions = {}): Promise<SheetChange> {
  return atAllNodes("stop", custodians, sheet, options);
}

/** Lets a stopped sheet be claimed again. A node does that once a day. With a vault, call `tidySheets` afterwards: it adds the pass. */
export async function resumeSheet(custodians: CustodianClient, sheet: SheetName, options: CallOptions = {}): Promise<SheetChange> {
  return atAllNodes("resume", custodians, sheet, options);
}

/** @internal */
export function changeOf(missing: readonly NodeId[], nodes: NodeOutcomes, isInEffect = missing.length === 0): SheetChange {
  const waits = missing.flatMap((node) => nodes.get(node)?.refusal?.retryAfterMs ?? []);
  return {
    isComplete: missing.length === 0,
    isInEffect,
    missing: [...new Set(missing)].sort(),
    retryAfterMs: waits.length > 0 ? Math.max(...waits) : undefined,
    nodes,
  };
}

/** @internal */
export function lacksSheet(outcome: NodeOutcome | undefined): boolean {
  return ["RECORD_NOT_FOUND", "RECORD_DESTROYED"].includes(outcome?.refusal?.reason ?? "");
}

/** @internal */
export function checkName({ number, id }: SheetName): void {
  if (sheetNumberOf(sheetNameOf("set", number)) !== number || !/^[0-9a-f]{32}$/.test(id)) {
    throw new RangeError("sheet should have a number from 1 to 9, and an id of 32 hexadecimal digits");
  }
}

/** It does not wait for the list, so a slow node cannot hold back the Stop at the others. A node without the sheet has nothing to do. */
async function atAllNodes(
  call: "stop" | "resume",
  custodians: CustodianClient,
  sheet: SheetName,
  options: CallOptions,
): Promise<SheetChange> {
  checkName(sheet);
  const operation = custodians.begin(options).in(sheetNameOf(custodians.custodians.id, sheet.number));
  const failures = Promise.all(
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
  const [failed, listing] = await Promise.all([failures, askForSheets(custodians, { signal: options.signal })]);
  throwIfAborted(options.signal);
  const { missing, threshold, margin } = missingOf(sheet, failed.flat(), listing);
  return changeOf(missing, operation.outcomes, call === "stop" ? missing.length < threshold : missing.length <= margin);
}

/** Only the sheet's participants matter. A liar could leave some out of a header, so any node may be one unless enough nodes show it. */
function missingOf({ id }: SheetName, failed: NodeId[], answers: Answers): { missing: NodeId[]; threshold: number; margin: number } {
  const shown = shownIn(answers).filter(({ header }) => header.id === id);
  const sheet = shown.find(({ reports }) => reports.length >= answers.set.minThreshold);
  if (!sheet) {
    return {
      missing: [...new Set([...failed, ...shown.flatMap(({ unknown }) => unknown)])],
      threshold: answers.set.minThreshold,
      margin: 0,
    };
  }
  const missing = [...failed.filter((node) => nodesOf(sheet.header).includes(node)), ...sheet.unknown];
  return { missing, threshold: sheet.header.threshold, margin: marginOf(sheet) };
}
