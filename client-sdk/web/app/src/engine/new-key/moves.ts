import type { CustodianClient, RecoverResult } from "@custodian/client/custody";
import { VaultClient } from "@custodian/client/vault";
import { ProblemError, problemOf } from "../../bridge/problem.js";
import type { Level } from "../../settings/levels.js";
import { atService, deleteAt, describeAt, withRecovered } from "../account/at-service.js";
import { withHints } from "../account/hints.js";
import { requireAllAnswer, requireOnlyKey } from "../account/holders.js";
import { fileOf, keyIn } from "../account/key-file.js";
import type { Session } from "../account/session.js";
import { drawRoot, isMadeByApp, isSameKey, madeFor } from "../root.js";
import { finishMove, move, type NewHolder, type OnStep } from "./move-walk.js";

export interface MoveState {
  /** `lastSteps`: this tab has the new root. `twoRoots`: it has the former one. `failed`: it must lock to find out. */
  readonly unfinished: "lastSteps" | "twoRoots" | "failed" | undefined;
  /** Whether the present key may open more than this vault. Then the person must have its file before the first step. */
  readonly mustKeepFormer: boolean;
  /** Whether the key came from its holder, and not from a passkey or a spare file. */
  readonly isFromHolder: boolean;
}

/** Moving up, and a new key after a theft for those who have no custodians. At the custodians' level, call `key.confirm` first. */
export class Moves {
  /** After a failed move, the vault's client may have another root than the held key. Nothing may be decided with either. */
  #hasFailed = false;

  constructor(private readonly session: Session) {}

  state(): MoveState {
    const { vault, key } = this.session;
    return {
      unfinished: this.#hasFailed ? "failed" : vault.hasFormerKeys ? "lastSteps" : vault.isRootChanging ? "twoRoots" : undefined,
      mustKeepFormer: key.level !== "own" && !isMadeByApp(key.root),
      isFromHolder: key.isFromHolder,
    };
  }

  /** Makes the person show that they have the key file. An open tab alone must not be enough to change or destroy the key. */
  async confirmFile(file: Blob): Promise<void> {
    const shown = await keyIn(file);
    const isSame = isSameKey(shown, this.session.key.root);
    shown.fill(0);
    if (!isSame) {
      throw ProblemError.of("key.other");
    }
  }

  /** @param number That of a fresh start, if an earlier try has left a key whose secret the person does not know. */
  async toCustodians(secret: string, number: number, onStep: OnStep): Promise<void> {
    const { account, key } = this.session;
    return this.#run(async () => {
      account.chooseRestart(number);
      const custody = await account.patientCustody();
      const found = await custody.describe();
      requireAllAnswer(custody.custodians, found);
      if (found.record) {
        throw ProblemError.of("custody.hasKey");
      }
      await this.#move(await this.#draw("custodians"), onStep, {
        async deposit(root) {
          await custody.enroll(root, secret, account.reporting);
          await account.rememberRestart();
        },
        async recover() {
          const recovered = await custody.recover(secret, account.reporting);
          await recovered.settlement;
          key.keep(recovered, custody);
          return key.root;
        },
      });
    });
  }

  async newKeyFile(): Promise<File> {
    return this.session.account.newKeyFile.offer(() => this.#draw("own"));
  }

  /** Throws unless this is the file of {@link newKeyFile}. */
  async checkNewFile(file: Blob): Promise<void> {
    (await this.session.account.newKeyFile.takeBack(file)).fill(0);
  }

  async toFile(file: Blob, onStep: OnStep): Promise<void> {
    const { key } = this.session;
    return this.#run(async () => {
      const former = key.level === "custodians" ? await this.#onlyRecord() : undefined;
      const next = await this.session.account.newKeyFile.takeBack(file);
      const holder: NewHolder = { deposit: () => Promise.resolve(), recover: () => Promise.resolve(next) };
      // The tab goes on with the former key until the custodians have destroyed it, because only its recovery can do that.
      await this.#move(next, onStep, holder, async () => {
        try {
          await (former ? this.#deleteAtCustodians(key.custody, former) : this.#leaveService());
        } finally {
          key.keep({ root: next.slice(), level: "own", isFromHolder: true, mayBeginVault: false });
          await this.#remember();
        }
      });
    });
  }

  /** After a theft: the service gets a new key. It keeps the former one until the vault no longer needs it. */
  async renewAtService(onStep: OnStep): Promise<void> {
    const { account, key } = this.session;
    const service = account.serviceOrThrow();
    return this.#run(async () => {
      await this.#requireNoCustodians();
      await atService(describeAt(service).then((found) => requireAllAnswer(service.custodians, found)));
      const next = await this.#draw("service");
      await this.#move(next, onStep, {
        deposit: () => this.#withServiceKey(key.root, (former) => service.add(former, next)),
        recover: () =>
          this.#withServiceKey(next, ({ privateKey }) => {
            key.keep({ root: privateKey.slice(), level: "service", isFromHolder: true, mayBeginVault: false });
            return key.root;
          }),
      });
    });
  }

  /** Takes the last steps of a move that was broken off. */
  async finish(onStep: OnStep): Promise<void> {
    const { key, vault } = this.session;
    return this.#run(async () => {
      if (!key.isFromHolder) {
        throw ProblemError.of("custody.changed");
      }
      await finishMove(vault, key.root, () => this.#release(), onStep);
    });
  }

  /** Undoes a move that was broken off: only the present key opens the vault again. */
  async stay(): Promise<void> {
    const { account, key, vault } = this.session;
    return this.#run(async () => {
      await (key.level === "custodians" ? this.#onlyRecord() : this.#requireNoCustodians());
      await vault.settleRoot(key.root);
      await account.device.note({ level: key.level });
    });
  }

  /** No browser would use the service's key again if the custodians keep one, too. */
  async mayStay(): Promise<boolean> {
    const { account, key } = this.session;
    if (key.level !== "service" || !key.isFromHolder) {
      return key.level === "custodians";
    }
    const found = await account.firstCustody?.describe();
    if (found?.absence && found.absence.name !== "RecordNotFoundError") {
      throw found.absence;
    }
    return !found?.record;
  }

  /** Deletes a key that a crash has left with the service. It needs no question, because that key opens nothing. */
  async tidy(): Promise<void> {
    const { account, key, vault } = this.session;
    const { service } = account;
    if (!service || key.level === "service" || !vault.hasReplacedKeys || !(await describeAt(service)).record) {
      return;
    }
    // The key may also be that of another vault of this person, which a reset has set aside.
    const options = { ...account.vaultOptionsOrThrow(), store: undefined, createAccount: false };
    const opensNothing = ({ privateKey }: RecoverResult): Promise<boolean> =>
      VaultClient.open(privateKey, options).then(
        (opened) => (opened.dispose(), false),
        (thrown: unknown) => problemOf(thrown).kind === "vault.wrongRoot",
      );
    await account.inTurn(async () => (await withRecovered(service, {}, opensNothing)) && deleteAt(service));
  }

  /** Only the first line of a spare file tells that the service knows its key. */
  spareOfService(): File {
    const { root } = this.session.key;
    if (madeFor(root) !== "service") {
      throw ProblemError.of("key.noSpare");
    }
    return fileOf(root, "key");
  }

  /** Whether the custodians keep a key, although only the person should have one. */
  async isLeftWithCustodians(): Promise<boolean> {
    const { account, key } = this.session;
    if (key.level !== "own" || !account.firstCustody || this.state().unfinished) {
      return false;
    }
    const { record, isExhausted } = await key.custody.describe();
    return record !== undefined && !isExhausted;
  }

  /** Destroys that key, if it is the app's own and does not open the vault. */
  async leaveCustodians(secret: string): Promise<void> {
    const { account, key, vault } = this.session;
    return account.inTurn(async () => {
      const former = await withHints(secret, key.custody.recover(secret, account.reporting));
      try {
        await Promise.all([former.settlement, vault.refresh()]);
        if (this.state().unfinished || !isMadeByApp(former.privateKey) || isSameKey(former.privateKey, key.root)) {
          throw ProblemError.of("key.stillNeeded");
        }
        await this.#deleteAtCustodians(key.custody, former);
      } finally {
        former.dispose();
      }
    });
  }

  async #run(work: () => Promise<void>): Promise<void> {
    return this.session.account.inTurn(() =>
      this.session.change(async (vault) => {
        if (this.#hasFailed) {
          throw ProblemError.of("custody.changed");
        }
        await vault.refresh();
        await work();
      }),
    );
  }

  async #draw(level: Level): Promise<Uint8Array> {
    const root = drawRoot(level);
    return this.session.vault.markRoot(root).finally(() => root.fill(0));
  }

  async #move(next: Uint8Array, onStep: OnStep, holder: NewHolder, release = (): Promise<void> => this.#release()): Promise<void> {
    const { vault, key } = this.session;
    try {
      await move(vault, { former: key.root, next }, holder, release, onStep);
    } catch (thrown) {
      this.#hasFailed = true;
      throw thrown;
    } finally {
      next.fill(0);
    }
  }

  /** A key with the custodians needs its secret, so {@link leaveCustodians} destroys that one. */
  async #release(): Promise<void> {
    const { account, key } = this.session;
    await this.#remember();
    if (key.level !== "service") {
      return this.#leaveService();
    }
    return this.#withServiceKey(key.root, async (present) => {
      if (!(await account.serviceOrThrow().retireOthers(present)).isComplete) {
        throw ProblemError.of("serviceFails");
      }
    });
  }

  async #remember(): Promise<void> {
    const { account, key } = this.session;
    // A browser that cannot store the note must still go on.
    await account.device.note({ level: key.level }).catch(() => undefined);
  }

  async #leaveService(): Promise<void> {
    const { service } = this.session.account;
    return service && deleteAt(service);
  }

  async #deleteAtCustodians(custody: CustodianClient, former: RecoverResult): Promise<void> {
    if (!(await custody.delete(former, this.session.account.reporting)).isComplete) {
      throw ProblemError.of("custody.tooFew");
    }
  }

  async #requireNoCustodians(): Promise<void> {
    if (!(await this.mayStay())) {
      throw ProblemError.of("custody.hasKey");
    }
  }

  async #onlyRecord(): Promise<RecoverResult> {
    const { custody, recovered } = this.session.key;
    await requireOnlyKey(custody, recovered);
    return recovered;
  }

  async #withServiceKey<T>(root: Uint8Array, work: (recovered: RecoverResult) => T | Promise<T>): Promise<T> {
    return withRecovered(this.session.account.serviceOrThrow(), { accept: (key) => isSameKey(key, root) }, (recovered) => {
      if (!recovered.isAccepted) {
        throw ProblemError.of("serviceFails");
      }
      return work(recovered);
    });
  }
}
