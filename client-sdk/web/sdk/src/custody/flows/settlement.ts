/**
 * The background work after a recovery has returned the key: it resets the attempt counters, and destroys replaced records (protocol.md,
 * section 14, "Recover", steps 5 to 7).
 */
import type { Header } from "../../cryptography/header.js";
import { RecordState } from "../../generated/custodian/v1/messages_pb.js";
import { faulty } from "../../transport/outcome.js";
import type { AccountView } from "../account/account-view.js";
import { foreignAttempts, leftoversOf } from "../account/description.js";
import { afterRecovery, quorumOf } from "../account/destroying.js";
import { renewalOf } from "../account/renewal.js";
import type { RecordId, SettlementReport } from "../results.js";
import { type AccountQuery, ownAttempts } from "./account-query.js";
import type { Attempt, MatchingShares } from "./attempt.js";
import { destroy, nodesIn } from "./destruction.js";
import type { Operation } from "./operation.js";

/**
 * Tells the nodes that the secret was right, and destroys the records that `afterRecovery` selects. It zeroes the keys of `match`, and
 * never throws.
 * @param sameKey The records that hold the same key. Undefined if the app cannot use the key: nothing is then activated or destroyed.
 */
export async function settle(
  operation: Operation,
  query: AccountQuery,
  attempt: Attempt,
  match: MatchingShares,
  sameKey: readonly RecordId[] | undefined,
): Promise<SettlementReport> {
  const present = attempt.header;
  // A Confirm activates a PENDING record. So a record that must not be activated is confirmed only at nodes where it is not PENDING.
  const activates = sameKey !== undefined;
  const reports = activates ? [] : ((await query.whole()).find(present)?.reports ?? []);
  const settled = reports.filter(({ state }) => state !== RecordState.PENDING).map(({ node }) => node);
  const states = await attempt.confirm(match, (node) => activates || settled.includes(node));
  const active = [...states].filter(([, state]) => state === RecordState.ACTIVE).map(([node]) => node);
  const view = await query.whole();
  blameOtherHeaders(operation, view, present);
  const retirements = sameKey ? afterRecovery({ view, present, dispensable: sameKey }, active) : [];
  const retired = await destroy(operation, retirements, () => match.keys.owner);
  await attempt.dispose();
  match.keys.dispose();

  const nodes = operation.outcomes;
  const left = view.after(retired);
  return {
    confirmed: [...states.keys()].sort(),
    faulty: [...nodes].filter(([, { condition }]) => condition === "faulty").map(([node]) => node),
    retired: nodesIn(retired),
    leftovers: leftoversOf(left.beside(present), present),
    missingAt: view.lacking(present),
    isRenewalDue: sameKey !== undefined && renewalOf(left, present, sameKey, Date.now()).when === "now",
    isInEffect: active.length >= quorumOf(present),
    foreignAttempts: foreignAttempts(view, await ownAttempts(operation)),
    nodes,
  };
}

/** Notes as faulty each node that shows another header under the recovered record's id. The recovery has proved which header is real. */
function blameOtherHeaders(operation: Operation, view: AccountView, present: Header): void {
  for (const { node } of view.beside(present).flatMap(({ header, reports }) => (header.id === present.id ? reports : []))) {
    operation.note(node, faulty("it shows another header than the others for the same record"));
  }
}
