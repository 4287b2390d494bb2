import {
  deleteSheet,
  type OwnerOptions,
  resumeSheet,
  type SheetChange,
  type SheetList,
  type SheetName,
  tidySheets,
} from "@custodian/client/sheets";
import { ProblemError } from "../../bridge/problem.js";
import type { Session } from "../account/session.js";
import { isLoginEnded, operatorsOf } from "./news.js";
import type { SheetWatch } from "./watch.js";

export interface Outcome {
  /** The operators of the custodians that have not taken the change. */
  readonly missing: readonly string[];
  /** How long they refuse another Resume. */
  readonly retryAfterMs: number | undefined;
}

const MOST_OPENINGS = 20;

/** What a person can do with their recovery sheets once the vault is open. */
export class Sheets {
  /** @param isWalking Whether a walk to a new key has begun, and is not finished. */
  constructor(
    private readonly session: Session,
    private readonly watch: SheetWatch,
    private readonly isWalking: () => Promise<boolean>,
  ) {
    // If this fails, the list has its own way to say so.
    watch.unlocked(session.key, () => void this.tidy().catch(() => undefined));
  }

  /** Makes the vault's passes match the sheets, and shows the list. If that fails, the next opening tries again. */
  async tidy(): Promise<void> {
    const tidy = async (): Promise<SheetList> => tidySheets({ isWalking: await this.isWalking(), ...(await ownerOf(this.session)) });
    return this.watch.show(tidy).catch(() => this.watch.look());
  }

  async resume({ number, id }: SheetName): Promise<Outcome> {
    return this.#change(id, ({ custodians }) => resumeSheet(custodians, { number, id }));
  }

  async delete({ number, id }: SheetName): Promise<Outcome> {
    return this.#change(id, (owner) => deleteSheet(owner, { number, id }));
  }

  /** The times at which the person says that they opened a sheet themselves, in Unix ms. */
  async ownOpenings(): Promise<readonly number[]> {
    return (await this.session.account.device.read()).sheetOpenings ?? [];
  }

  async noteOwnOpening(time: number): Promise<void> {
    return this.session.account.device.note({ sheetOpenings: [...(await this.ownOpenings()), time].slice(-MOST_OPENINGS) });
  }

  async #change(id: string, work: (owner: OwnerOptions) => Promise<SheetChange>): Promise<Outcome> {
    return this.session.account.busy(async () => {
      const owner = await ownerOf(this.session);
      this.watch.endStop(id);
      const { missing, retryAfterMs, nodes } = await work(owner).finally(() => this.tidy());
      if (isLoginEnded(nodes)) {
        throw ProblemError.of("login.ended");
      }
      return { missing: operatorsOf(missing, owner.custodians.custodians.nodes), retryAfterMs };
    });
  }
}

/** Pass it on at once: the tab zeroes this key when it gets a newer one. */
export async function ownerOf(session: Session): Promise<OwnerOptions> {
  return { custodians: await session.account.patientCustody(0), key: session.key.root, vault: session.vault };
}
