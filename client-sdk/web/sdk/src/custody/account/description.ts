/** Turns the nodes' view of a user's records into the public descriptions and errors. */
import { type Header, nodesOf } from "../../cryptography/header.js";
import { isTokenTrouble } from "../../transport/outcome.js";
import { type CustodyError, RecordLostError, RecordNotFoundError, TokenRejectedError, TooFewNodesError } from "../errors.js";
import type { AccountDescription, LeftoverRecord, NodeOutcomes, RecordId, RecordSummary } from "../results.js";
import type { NodeId } from "../set.js";
import type { AccountView, ShownRecord } from "./account-view.js";
import { chosenRecord } from "./choice.js";
import { blockedNodes, quorumOf } from "./destroying.js";
import { renewalOf } from "./renewal.js";

/** The facts that only a recovery reveals: which record opened, which records hold the same key, and whose owner keys the device has. */
export interface RecoveryFacts {
  readonly header: Header;
  readonly sameKey: readonly RecordId[];
  readonly isOwned: (header: Header) => boolean;
}

/**
 * @param ownAttempts The digests of this device's attempts.
 * @param now In Unix ms.
 */
export function describe(
  view: AccountView,
  ownAttempts: ReadonlySet<string>,
  nodes: NodeOutcomes,
  now: number,
  recovery?: RecoveryFacts,
): AccountDescription {
  const chosen = chosenRecord(view);
  // Use the recovery's facts only while its record is still recoverable, because another device may have replaced it.
  const known = recovery && view.find(recovery.header)?.isHeld ? recovery : undefined;
  const renewal = chosen && renewalOf(view, (known ?? chosen).header, known?.sameKey ?? [], now);
  return {
    record: chosen && summaryOf(chosen.header),
    absence: chosen ? undefined : absence(view, nodes),
    ...(chosen?.attempts ?? { attemptsLeft: 0, attemptsLater: 0, delayMs: 0, isExhausted: false }),
    leftovers: leftoversOf(view.beside(chosen?.header), chosen?.header),
    missingAt: chosen ? view.lacking(chosen.header) : [],
    exhaustedAt: chosen ? view.exhausted(chosen.header) : [],
    renewalFor: renewal?.when === "now" || renewal?.when === "onRequest" ? renewal.nodes : [],
    renewalNeedsRequest: renewal?.when === "onRequest",
    blockedAt: chosen ? blockedNodes(view, nodes, known?.isOwned) : [],
    unknownNodes: view.unknown,
    isInEffect: chosen !== undefined && view.active(chosen.header).length >= quorumOf(chosen.header),
    foreignAttempts: foreignAttempts(view, ownAttempts),
    nodes,
  };
}

export function summaryOf(header: Header): RecordSummary {
  const { id, generation, threshold, maxAttempts } = header;
  const created = new Date(Number(header.createdUnixMs));
  return { id, generation, created: created.getTime() > 0 ? created : undefined, threshold, maxAttempts, participants: nodesOf(header) };
}

export function leftoversOf(records: readonly ShownRecord[], present: Header | undefined): LeftoverRecord[] {
  return records.map(({ header, reports, couldBeHeld }) => ({
    record: summaryOf(header),
    nodes: reports.map(({ node }) => node).sort(),
    isHeld: couldBeHeld,
    isNewer: header.generation > (present?.generation ?? 0n),
  }));
}

export function foreignAttempts(view: AccountView, own: ReadonlySet<string>): Map<NodeId, number> {
  const counts = view.nodes.map(({ node, live }): [NodeId, number] => [
    node,
    live.reduce((sum, { attempts, unlistedAttempts }) => sum + unlistedAttempts + attempts.filter((digest) => !own.has(digest)).length, 0),
  ]);
  return new Map(counts.filter(([, count]) => count > 0));
}

/** The error for a user without a usable record. It is `RecordNotFoundError` only if enough nodes have answered to rule a record out. */
export function absence(view: AccountView, nodes: NodeOutcomes): CustodyError {
  if (view.couldHideRecord) {
    const nearest = view.records.find((record) => !record.isHeld && record.couldBeHeld);
    const needed = nearest?.header.threshold ?? view.set.nodes.length - view.set.minThreshold + 1;
    return shortage(needed, nearest?.reports.length ?? view.nodes.length - view.strays.length, nodes);
  }
  // A record that is PENDING everywhere is no lost key: it is left from an interrupted sign-up.
  const lost = view.records.find((record) => !record.couldBeHeld && record.couldBeHeldWithGone && !record.isOnlyPending);
  return lost ? new RecordLostError(lost.gone, nodes) : new RecordNotFoundError(nodes);
}

/** The error for an enrolment, a change or a deletion at which too few nodes have answered. */
export function shortageForChange(view: AccountView, needed: number, nodes: NodeOutcomes): CustodyError {
  return view.takers.length < needed
    ? shortage(needed, view.takers.length, nodes)
    : shortage(view.set.nodes.length - view.set.minThreshold + 1, view.nodes.length - view.strays.length, nodes);
}

/** The error for too few usable answers. It is `TokenRejectedError` if valid tokens could have brought enough answers. */
export function shortage(
  needed: number,
  answered: number,
  nodes: NodeOutcomes,
  attempt?: { isCharged: boolean; mayBeCharged: boolean },
): CustodyError {
  const tokenless = [...nodes.values()].filter(isTokenTrouble).length;
  return tokenless > 0 && answered + tokenless >= needed
    ? new TokenRejectedError(nodes)
    : new TooFewNodesError(needed, answered, nodes, attempt?.isCharged, attempt?.mayBeCharged);
}
