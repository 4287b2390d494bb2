import { type SheetDraft, SheetError, type SheetKind, sheetLabelOf } from "@custodian/client/sheets";
import { ProblemError } from "../../bridge/problem.js";
import type { Session } from "../account/session.js";
import { operatorsOf } from "./overview.js";
import type { SheetWatch } from "./watch.js";

export interface SheetRequest {
  readonly kind: SheetKind;
  readonly waitMs: number;
  readonly label?: string | undefined;
  /** The app's address, for the link. */
  readonly address: string;
  /** The language of the mails, at custodians that do not have the person's addresses yet. */
  readonly language: string;
}

/** All that the page to print shows. The page must not store it. */
export interface Draft extends Omit<SheetRequest, "language"> {
  readonly number: number;
  readonly code: string;
  readonly link: string;
  readonly created: Date;
  /** The name of the custodians' set. */
  readonly set: string;
  readonly threshold: number;
  /** An operator's name alone may be hard to find in ten years. The host of its node shows its domain. */
  readonly custodians: readonly { readonly operator: string; readonly region: string; readonly host: string }[];
  /** The operators of the custodians that will not tell the person of a claim. */
  readonly notTelling: readonly string[];
  /** Whether one of them would, if it had an address. */
  readonly lacksAddress: boolean;
}

const OBSTACLES = ["keyNotRandom", "noFreeNumber", "waitTooShort", "notStored", "numberTaken"] as const;

export interface Obstacle {
  readonly obstacle: (typeof OBSTACLES)[number];
  /** The operators of the custodians at which it lies. */
  readonly at: readonly string[];
}

/** Makes one recovery sheet at a time. Nothing is stored before {@link finish}. */
export class SheetMaking {
  #draft: SheetDraft | undefined;

  /** @param addresses Gives those to which the custodians should send their warnings. */
  constructor(
    private readonly session: Session,
    private readonly watch: SheetWatch,
    private readonly addresses: () => Promise<readonly string[]>,
  ) {
    session.onEnd(() => {
      this.#draft?.dispose();
      this.#draft = undefined;
    });
  }

  async begin({ language, ...wish }: SheetRequest): Promise<Draft | Obstacle> {
    await this.giveUp();
    const add = await this.addresses();
    const { custody, unlocked } = this.session.key;
    const { id: set, threshold, participants } = custody.custodians;
    try {
      const addresses = add.length > 0 ? { add, language } : undefined;
      const draft = (this.#draft = await unlocked.sheets.begin({ kind: wish.kind, waitMs: wish.waitMs, label: wish.label, addresses }));
      const { number, label, created, code, notTelling, notices } = draft;
      return {
        ...{ ...wish, number, label, created, set, threshold, code: code.format(), link: code.link(wish.address) },
        custodians: participants.map(({ operator, region, address }) => ({ operator, region, host: new URL(address).hostname })),
        notTelling: operatorsOf(notTelling, participants),
        lacksAddress: notices.servers.some(({ name, sendsMail }) => sendsMail && notTelling.some((id) => id === name)),
      };
    } catch (thrown) {
      return this.#obstacleOf(thrown);
    }
  }

  isLabel(typed: string): boolean {
    return sheetLabelOf(typed) !== undefined;
  }

  isLastGroup(typed: string): boolean {
    return this.#present.isLastGroup(typed);
  }

  /** Stores the sheet. After a failure, call it again, or {@link giveUp}. */
  async finish(lastGroup: string): Promise<Obstacle | undefined> {
    const [{ account }, draft] = [this.session, this.#present];
    try {
      await account.inTurn(async () => {
        await draft.finish(lastGroup, account.reporting);
        draft.dispose();
        this.#draft = undefined;
      });
      return undefined;
    } catch (thrown) {
      return this.#obstacleOf(thrown);
    } finally {
      void this.watch.look().catch(() => undefined);
    }
  }

  /**
   * Deletes what is stored of a sheet that was not finished. It waits for a {@link finish} that is running.
   * @returns Whether the page is certainly void. Undefined if no sheet was unfinished.
   */
  async giveUp(): Promise<boolean | undefined> {
    const draft = this.#draft;
    return (
      draft &&
      this.session.account.inTurn(async () => {
        if (this.#draft !== draft) {
          return undefined;
        }
        this.#draft = undefined;
        try {
          return (await draft.giveUp()).isComplete;
        } finally {
          draft.dispose();
          void this.watch.look().catch(() => undefined);
        }
      })
    );
  }

  get #present(): SheetDraft {
    if (!this.#draft) {
      throw ProblemError.of("cancelled");
    }
    return this.#draft;
  }

  #obstacleOf(thrown: unknown): Obstacle {
    const obstacle = thrown instanceof SheetError && OBSTACLES.find((known) => known === thrown.problem);
    if (!obstacle) {
      throw thrown;
    }
    return { obstacle, at: operatorsOf(thrown.missing, this.session.account.servers.custodians?.nodes ?? []) };
  }
}
