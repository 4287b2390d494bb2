import type { NodeCondition } from "@custodian/client/custody";
import { readSheetHistory } from "@custodian/client/sheets";
import { type Problem, ProblemError, problemOf } from "../../bridge/problem.js";
import type { Session } from "../account/session.js";
import { filingOf } from "../items/filing.js";
import { entriesOf, type Entry, withSheets } from "./entries.js";
import { namesOf } from "./names.js";

export interface ActivityView {
  readonly entries: readonly Entry[];
  /** Undefined if the key's history could not be read, or if only the person has the key. */
  readonly custodians:
    { readonly all: number; readonly signed: number; readonly faulty: readonly string[]; readonly silent: readonly string[] } | undefined;
  /** How many custodians take sheets, and whether each has vouched for their history. Undefined if the app has no custodians. */
  readonly sheets: { readonly all: number; readonly isSigned: boolean } | undefined;
  /** Undefined if the vault's history could not be read. */
  readonly isVaultSigned: boolean | undefined;
  readonly isCutOff: boolean;
  /** Why one of the histories is missing. */
  readonly problem: Problem | undefined;
}

/** What happened to the person's key, vault and recovery sheets. */
export class Activity {
  /** @param labels Those of recovery sheets, by their ids. */
  constructor(
    private readonly session: Session,
    private readonly labels: ReadonlyMap<string, string>,
  ) {}

  /** If one history fails, the person still gets the others. */
  async read(): Promise<ActivityView> {
    const { key, vault, account } = this.session;
    const client = key.level === "custodians" ? key.custody : key.level === "service" ? account.service : undefined;
    const problems: Problem[] = [];
    const orNothing = async <T>(reading: Promise<T>): Promise<T | undefined> =>
      reading.catch((thrown: unknown) => void problems.push(problemOf(thrown)));
    const [ofKey, ofVault, ofSheets] = await Promise.all([
      client && orNothing(client.history()),
      orNothing(vault.refresh().then(() => vault.history())),
      account.firstCustody && orNothing(readSheetHistory(account.firstCustody)),
    ]);
    if (problems.some(({ kind }) => kind === "offline")) {
      throw ProblemError.of("offline");
    }
    const keepers = account.firstCustody?.custodians.participants;
    // Without its log key, a custodian cannot sign. Its answer is enough as long as no custodian reports an event of a sheet.
    const hasVouched = (id: string): boolean =>
      ofSheets !== undefined &&
      (ofSheets.signedBy.includes(id) || (ofSheets.events.length === 0 && ofSheets.nodes.get(id)?.condition === "answered"));
    const events = await filingOf(this.session).withOwnNames(ofVault?.events ?? []);
    const hasRead = events.some(({ isOwnReading }) => isOwnReading);
    const received = hasRead ? await orNothing(Promise.all([vault.shares.sharedWithMe(), vault.contacts.sharedBeforeDeletion()])) : [];
    const names = namesOf(events, await vault.shares.list(), received?.flat() ?? []);
    const { nodes, participants } = client?.custodians ?? { nodes: [], participants: [] };
    const operatorsThatAre = (...conditions: (NodeCondition | undefined)[]): string[] =>
      nodes.filter(({ id }) => conditions.includes(ofKey?.nodes.get(id)?.condition)).map(({ operator }) => operator);
    const entries = entriesOf(ofKey?.events ?? [], events, names, key.level === "service", !ofVault?.isCutOff);
    return {
      entries: withSheets(entries, ofSheets?.events ?? [], this.labels),
      sheets: keepers && { all: keepers.length, isSigned: keepers.every(({ id }) => hasVouched(id)) },
      custodians: ofKey && {
        all: participants.length,
        signed: participants.filter(({ id }) => ofKey.signedBy.includes(id)).length,
        faulty: operatorsThatAre("faulty"),
        silent: operatorsThatAre("unreachable", "timedOut"),
      },
      isVaultSigned: ofVault?.isSigned,
      isCutOff: (ofVault?.isCutOff ?? false) || [ofKey, ofSheets].some((history) => history?.cutOff.length),
      problem: problems[0],
    };
  }
}
