import { throwIfAborted } from "../../base/aborting.js";
import type { Header } from "../../cryptography/header.js";
import type { SigningKey } from "../../cryptography/signatures.js";
import { Custody } from "../../generated/custodian/v1/custody_pb.js";
import { RecordState } from "../../generated/custodian/v1/messages_pb.js";
import type { AccountView } from "../account/account-view.js";
import { chosenRecord } from "../account/choice.js";
import { leftoversOf, shortageForChange, summaryOf } from "../account/description.js";
import { canEnrolAt, hindranceToChange, lacksAnswers, obstacles } from "../account/destroying.js";
import { renewalOf } from "../account/renewal.js";
import { AlreadyEnrolledError, EnrollmentRefusedError, OutdatedSetError, RecordChangedError, SeveralKeysError } from "../errors.js";
import type { RecordId } from "../results.js";
import type { NodeId } from "../set.js";
import { AccountQuery } from "./account-query.js";
import type { OpenedRecord } from "./opened-record.js";
import type { Operation } from "./operation.js";

/**
 * Asks all nodes again, and throws unless the account is in a state that this client changes.
 * @param isDeletion A deletion needs every present node. It goes on whatever nodes a header names.
 */
export async function usualState(
  operation: Operation,
  present?: OpenedRecord,
  givenUp: readonly RecordId[] = [],
  isDeletion = false,
): Promise<AccountView> {
  const view = await new AccountQuery(operation).whole();
  throwIfAborted(operation.signal);
  const chosen = chosenRecord(view);
  if (chosen && !present) {
    throw new AlreadyEnrolledError(summaryOf(chosen.header), operation.outcomes);
  }
  if (!isDeletion) {
    requireNodes(operation, view);
  } else if (lacksAnswers(view)) {
    throw shortageForChange(view, view.set.participants.length, operation.outcomes);
  }
  const situation = { view, present: present?.header, dispensable: [...(present?.sameKey ?? []), ...givenUp] };
  const canPassRemains = operation.settings.allowPartial && (present !== undefined || canEnrolAt(view, operation.needed));
  const inTheWay = obstacles(situation, canPassRemains);
  if (inTheWay.length > 0) {
    throw present && !view.find(present.header)
      ? new RecordChangedError(operation.outcomes)
      : new SeveralKeysError(leftoversOf(inTheWay, present?.header), operation.outcomes);
  }
  return view;
}

/** Throws unless a new record can go to enough nodes. */
export function requireNodes(operation: Operation, view: AccountView): void {
  const hindrance = hindranceToChange(view, operation.needed);
  if (hindrance) {
    throw hindrance === "outdatedSet" ? new OutdatedSetError(view.unknown) : shortageForChange(view, operation.needed, operation.outcomes);
  }
}

/** The usual state for a change. The present record must be held, and PENDING nowhere: a Deposit would displace it there. */
export async function stateForChange(operation: Operation, present: OpenedRecord, givenUp?: readonly RecordId[]): Promise<AccountView> {
  let view = await usualState(operation, present, givenUp);
  // A record that is in effect at too few nodes opens nothing, and keeps every enrolment out.
  if (view.find(present.header)?.isHeld && pendingAt(view, present.header).length > 0) {
    await operation.run("activating", pendingAt(view, present.header), (node) => activate(operation, node, present.header, present.owner));
    view = await usualState(operation, present, givenUp);
  }
  if (!view.find(present.header)?.isHeld) {
    throw new RecordChangedError(operation.outcomes);
  }
  // The nodes may show something else by now than they did at the recovery.
  const { unasked } = operation.settings;
  const isAllowed = !unasked || renewalOf(view, present.header, present.sameKey, Date.now(), unasked.sawDepositFail).when === "now";
  if (!isAllowed || pendingAt(view, present.header).length > 0) {
    throw new EnrollmentRefusedError(undefined, operation.outcomes);
  }
  return view;
}

export async function activate(operation: Operation, node: NodeId, header: Header, owner: SigningKey): Promise<boolean> {
  const signature = owner.sign({ purpose: "activate", node, header });
  return (await operation.call(node, Custody.method.activate, { recordId: header.recordId, signature }))?.state === RecordState.ACTIVE;
}

function pendingAt(view: AccountView, header: Header): NodeId[] {
  return (view.find(header)?.reports ?? []).filter(({ state }) => state === RecordState.PENDING).map(({ node }) => node);
}
