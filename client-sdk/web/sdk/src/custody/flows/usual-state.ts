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
 * Asks all nodes for the user's records before an enrolment, a change or a deletion. It throws if too few nodes answer, or if another
 * record is in the way.
 * @param isDeletion A deletion needs every present node. Unlike a change, it also works if a record names nodes that the set file lacks.
 */
export async function usualState(
  operation: Operation,
  present?: OpenedRecord,
  givenUp: readonly RecordId[] = [],
  isDeletion = false,
): Promise<AccountView> {
  return requireUsualState(operation, await new AccountQuery(operation).whole(), present, givenUp, isDeletion);
}

/** The checks of {@link usualState}, for a caller that already has the answers of all nodes. */
export function requireUsualState(
  operation: Operation,
  view: AccountView,
  present?: OpenedRecord,
  givenUp: readonly RecordId[] = [],
  isDeletion = false,
): AccountView {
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
    const wasReplaced = present && !view.find(present.header);
    throw wasReplaced
      ? new RecordChangedError(operation.outcomes)
      : new SeveralKeysError(leftoversOf(inTheWay, present?.header), operation.outcomes);
  }
  return view;
}

/** Throws unless enough nodes can store a new record. */
export function requireNodes(operation: Operation, view: AccountView): void {
  const hindrance = hindranceToChange(view, operation.needed);
  if (hindrance) {
    throw hindrance === "outdatedSet" ? new OutdatedSetError(view.unknown) : shortageForChange(view, operation.needed, operation.outcomes);
  }
}

/**
 * Like {@link usualState}, and also requires that the present record is recoverable and PENDING nowhere. It activates that record where it
 * is PENDING, because the new record's Deposit would destroy it there.
 */
export async function stateForChange(operation: Operation, present: OpenedRecord, givenUp?: readonly RecordId[]): Promise<AccountView> {
  let view = await usualState(operation, present, givenUp);
  // Activate only a record that enough nodes have. If it were ACTIVE at too few, it would give no key, and block every enrolment there.
  if (view.find(present.header)?.isHeld && pendingAt(view, present.header).length > 0) {
    await operation.run("activating", pendingAt(view, present.header), (node) => activate(operation, node, present.header, present.owner));
    view = await usualState(operation, present, givenUp);
  }
  if (!view.find(present.header)?.isHeld) {
    throw new RecordChangedError(operation.outcomes);
  }
  // Check the rule for an automatic renewal again, because the nodes' records may have changed since the recovery.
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
