/** What follows a recovery in the background (protocol.md, section 14, "Recover", steps 5 to 7). */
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
 * Confirms the attempt, and retires what the rules let go. Zeroes the keys of the match. Never throws.
 * @param sameKey The records that hold the same key. Undefined if the record must not be put into effect: the app cannot use its key.
 */
export async function settle(
  operation: Operation,
  query: AccountQuery,
  attempt: Attempt,
  match: MatchingShares,
  sameKey: readonly RecordId[] | undefined,
): Promise<SettlementReport> {
  const present = attempt.header;
  // A Confirm puts a PENDING record into effect. So a record that must stay out of effect gets one only where it is settled already.
  const activates = sameKey !== undefined;
  const reports = activates ? [] : ((await query.whole()).find(present)?.reports ?? []);
  const settled = reports.filter(({ state }) => state !== RecordState.PENDING).map(({ node }) => node);
  const states = await attempt.confirm(match, (node) => activates || settled.includes(node));
  const active = [...states].filter(([, state]) => state === RecordState.ACTIVE).map(([node]) => node);
  const view = await query.whole();
  blameOtherHeaders(operation, view, present);
  const retired = await destroy(
    operation,
    sameKey ? afterRecovery({ view, present, dispensable: sameKey }, active) : [],
    () => match.keys.owner,
  );
  await attempt.dispose();
  match.keys.dispose();

  const [nodes, left] = [operation.outcomes, view.after(retired)];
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

/** The present header has opened. So another one with its record_id is a lie. */
function blameOtherHeaders(operation: Operation, view: AccountView, present: Header): void {
  for (const { node } of view.beside(present).flatMap(({ header, reports }) => (header.id === present.id ? reports : []))) {
    operation.note(node, faulty("it shows another header than the others for the same record"));
  }
}
