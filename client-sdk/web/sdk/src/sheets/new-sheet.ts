/** Stores one sheet at the nodes (sheets.md, section 7, "Making a sheet", steps 3 and 4). */
import { create } from "@bufbuild/protobuf";
import { CHEAPEST, isSameRecord, MOST_ATTEMPTS, nodesOf } from "../cryptography/header.js";
import { sheetNameOf } from "../cryptography/set-names.js";
import { AccountView } from "../custody/account/account-view.js";
import { shortage } from "../custody/account/description.js";
import { TokenRejectedError } from "../custody/errors.js";
import { NewRecord, payloadFor, type SheetPlan } from "../custody/flows/new-record.js";
import type { Operation } from "../custody/flows/operation.js";
import { prepare } from "../custody/flows/preparation.js";
import { Custody } from "../generated/custodian/v1/custody_pb.js";
import { RecordState, SheetKind as WireKind, SheetTermsSchema } from "../generated/custodian/v1/messages_pb.js";
import { isTokenTrouble } from "../transport/outcome.js";
import type { SheetCode } from "./code.js";
import { SheetError } from "./errors.js";
import { CodeKeys } from "./keys.js";
import { saltWithLabel } from "./label.js";
import type { Listing } from "./listing.js";
import type { SheetHeader, SheetReport } from "./node-sheets.js";
import { recoveryKeyOf } from "./recovery-key.js";
import type { SheetKind } from "./results.js";
import { type ShownSheet, silentIn } from "./shown-sheets.js";

interface Terms {
  readonly kind: SheetKind;
  readonly waitMs: number;
  readonly label: string | undefined;
}

/** Throws unless every node that takes new records has answered. A retired node gets no new sheet. */
export function requireAllNodes(listing: Listing): void {
  const ids = listing.set.participants.map(({ id }) => id);
  const silent = silentIn(listing).filter((node) => ids.includes(node));
  if (silent.length > 0) {
    throw shortage(ids.length, ids.length - silent.length, listing.outcomes);
  }
}

/** A node takes a claim key only once. So every try sends the same record. */
export class NewSheet {
  /** Whether a node may have it. */
  wasSent = false;

  private constructor(
    private readonly record: NewRecord,
    readonly header: SheetHeader,
    private readonly number: number,
    private readonly keys: CodeKeys,
  ) {}

  static async make(listing: Listing, code: SheetCode, key: Uint8Array, { kind, waitMs, label }: Terms): Promise<NewSheet> {
    const operation = operationFor(listing, code.number);
    const { issuer, subject } = operation.user;
    const payload = { ...payloadFor(key, {}), issuer, subject };
    const keys = new CodeKeys(code, listing.set.id);
    const pass = keys.passFor(key);
    pass.dispose();
    const terms = create(SheetTermsSchema, {
      claimPublicKey: keys.claim.publicKey,
      passPublicKey: pass.publicKey,
      waitS: waitMs / 1000,
      kind: kind === "drawer" ? WireKind.DRAWER : WireKind.TRUSTED,
    });
    const sheet: SheetPlan = {
      terms,
      recoveryKeyFor: (recordId) => recoveryKeyOf(key, recordId),
      saltFor: (recordId) => (label ? saltWithLabel(label, key, recordId) : undefined),
    };
    const record = await NewRecord.make(operation, nextGeneration(listing, code.number), payload, { sheet });
    return new NewSheet(record, { ...record.header, sheet: terms }, code.number, keys);
  }

  /** Deposits it at the nodes that do not show it yet. A crash leaves it at some nodes: it works if t have it, and else is tidied away. */
  async store(listing: Listing): Promise<ShownSheet> {
    const { header, number } = this;
    const accounts = listing.nodes.flatMap((node) => node.accounts.filter((account) => account.number === number));
    const shown = accounts.flatMap(({ live }) => (live && isSameRecord(live.header, header) ? live : []));
    if (accounts.filter(({ live, unread }) => live !== undefined || unread !== undefined).length > shown.length) {
      throw new SheetError("numberTaken", listing.outcomes);
    }
    const lacking = nodesOf(header).filter((id) => !shown.some(({ node }) => node === id));
    await this.#deposit(operationFor(listing, number), lacking);
    const idle = { number, header, state: "idle", claimedMs: 0, untilMs: 0, byTokenMs: 0, byLoginMs: 0 } as const;
    const reports: SheetReport[] = [...shown, ...lacking.map((node) => ({ ...idle, node }))];
    return { number, header, reports, lacking: [], silent: [], unknown: [], gone: [] };
  }

  dispose(): void {
    this.record.dispose();
    this.keys.dispose();
  }

  async #deposit(operation: Operation, nodes: readonly string[]): Promise<void> {
    const { header, keys } = this;
    const deposits = await prepare(operation, this.record, keys.secret, nodes);
    this.wasSent = true;
    const stored = await operation.run("depositing", nodes, async (node) => {
      const deposit = deposits.get(node);
      const claimSignature = deposit && keys.claim.sign({ purpose: "sheet", node, header, maskedShare: deposit.maskedShare });
      return (await operation.call(node, Custody.method.deposit, { ...deposit, claimSignature }))?.state === RecordState.ACTIVE;
    });
    const missing = nodes.filter((node) => !stored.includes(node));
    const failures = missing.flatMap((node) => operation.outcomes.get(node) ?? []);
    if (failures.some(({ refusal }) => ["WRONG_STATE", "RECORD_DESTROYED", "STALE_GENERATION"].includes(refusal?.reason ?? ""))) {
      throw new SheetError("numberTaken", operation.outcomes);
    }
    if (failures.length > 0) {
      throw failures.some(isTokenTrouble)
        ? new TokenRejectedError(operation.outcomes)
        : new SheetError("notStored", operation.outcomes, { missing });
    }
  }
}

function operationFor({ operation, set }: Listing, number: number): Operation {
  return operation.in(sheetNameOf(set.id, number), { stretching: CHEAPEST, maxAttempts: MOST_ATTEMPTS });
}

function nextGeneration({ set, nodes }: Listing, number: number): bigint {
  const views = nodes.map(({ node, accounts }) => {
    return { node, live: [], highestGeneration: accounts.find((account) => account.number === number)?.highestGeneration ?? 0n };
  });
  return new AccountView(set, views).nextGeneration;
}
