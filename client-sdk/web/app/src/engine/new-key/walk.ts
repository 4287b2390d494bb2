import type { RecoverResult } from "@custodian/client/custody";
import { type KeyToSave, type NewKeyQuestions, opensVault } from "@custodian/client/new-key";
import { ProblemError, problemOf } from "../../bridge/problem.js";
import type { WalkPrompt, WalkStatus, WalkRequest } from "../../bridge/walk.js";
import { withHints } from "../account/hints.js";
import { fileOf, NewKeyFile } from "../account/key-file.js";
import type { Session } from "../account/session.js";
import { sheetsLeftOf } from "../sheets/overview.js";
import type { SheetWatch } from "../sheets/watch.js";
import { Dialogue } from "./dialogue.js";

/** What one try at the walk holds between the page's calls. */
class Try {
  readonly dialogue = new Dialogue();
  readonly newFile = new NewKeyFile();
  readonly secrets = { present: "", former: "" };
  recovered: RecoverResult | undefined;
  toSave: KeyToSave | undefined;
  hasShownFile = false;

  constructor(readonly goal?: WalkRequest["goal"]) {}
}

/** Brings the questions of the SDK's walk to the page. Each call returns when the walk needs the next answer, or has ended. */
export class Walk {
  #try = new Try();

  constructor(
    private readonly session: Session,
    private readonly watch: SheetWatch,
  ) {
    session.onEnd(() => this.#try.dialogue.cancel());
  }

  async begin(wish: WalkRequest, onStatus: (status: WalkStatus) => void): Promise<WalkPrompt> {
    this.#try.dialogue.cancel();
    const now = (this.#try = new Try(wish.goal));
    const work = (): Promise<void> => this.#run(wish, now, onStatus).finally(() => end(now));
    const { account } = this.session;
    return account.watched(account.inTurn(() => now.dialogue.begin(work)));
  }

  async answer(name: WalkPrompt["name"], value: boolean | string | Blob): Promise<WalkPrompt> {
    const { account } = this.session;
    return account.watched(account.inTurn(() => this.#try.dialogue.answer(name, value)));
  }

  /** Tries the present secret. After a wrong one, the walk still waits for it. */
  async trySecret(secret: string): Promise<void> {
    const [{ account, key }, now] = [this.session, this.#try];
    // The secret may open several records. A former key opens no vault.
    const accept = now.goal === "leave" ? undefined : (root: Uint8Array) => opensVault(root, account.vaultOptionsOrThrow());
    const recovered = await account.inTurn(() => withHints(secret, key.custody.recover(secret, { ...account.reporting, accept })));
    now.recovered?.dispose();
    [now.recovered, now.secrets.present] = [recovered, secret];
  }

  /** The key of the question `saveKey`. */
  async fileToSave(formerSecret = ""): Promise<File> {
    const { toSave, secrets } = this.#try;
    if (!toSave) {
      throw ProblemError.of("cancelled");
    }
    secrets.former = formerSecret;
    const { account } = this.session;
    return fileOf(await account.inTurn(() => withHints(formerSecret, toSave.read())), account.owner, `${toSave.which}-key`);
  }

  /** The key of the question `newFile`. */
  newFile(): File {
    return this.#try.newFile.file(this.session.account.owner);
  }

  /** Throws unless this is the file of {@link newFile}. */
  async checkNewFile(file: Blob): Promise<void> {
    (await this.#try.newFile.takeBack(file)).fill(0);
  }

  /** The person leaves the walk. If the connection broke it off, this tab may not have seen its steps yet. */
  async leave(): Promise<void> {
    this.#try.dialogue.cancel();
    await this.session.refresh().catch(() => undefined);
  }

  async #run({ goal, newHolder, number }: WalkRequest, now: Try, onStatus: (status: WalkStatus) => void): Promise<void> {
    const { account, key } = this.session;
    const recovered = async (): Promise<RecoverResult> => (await now.dialogue.ask({ name: "secret" }), triedSecret(now));
    const ask = this.#questions(now);
    if (goal === "leave") {
      if (!(await key.unlocked.destroyFormerKey({ ask, recovered }))) {
        throw ProblemError.of("key.stillNeeded");
      }
      return;
    }

    const hasCustodians = [key.level, newHolder].includes("custodians");
    try {
      const walking = key.unlocked.replaceKey({
        ...{ goal, newHolder, start: number, ask, recovered },
        onLockOut: (lockOut) => onStatus({ lockOut }),
        onSheetsLeft: (left, missing) => onStatus({ sheetsLeft: sheetsLeftOf(left, missing, account.servers.custodians?.nodes ?? []) }),
        onStep: (at, steps) => onStatus({ at, steps }),
      });
      await (hasCustodians ? walking : walking.catch(inWordsOfService));
      account.publish("level", key.level);
      // A browser that cannot store this note must still go on.
      await account.device.note(goal === "undo" ? {} : { keyReplaced: Date.now() }).catch(() => undefined);
    } finally {
      void this.watch.look().catch(() => undefined);
      await this.session.tellAllTabs();
    }
  }

  #questions(now: Try): NewKeyQuestions {
    const { dialogue, secrets, newFile } = now;
    // An open tab alone must not be enough to get the key, or to replace it. At the custodians, the secret has come first.
    const confirm = async (): Promise<void> => {
      if (this.session.key.level === "own" && now.goal === "theft" && !now.hasShownFile) {
        await dialogue.ask({ name: "showFile" });
        now.hasShownFile = true;
      }
    };
    return {
      secret: (which) => (which === "new" ? dialogue.ask({ name: "newSecret" }) : secrets[which]),
      isOwnWalk: (stored) => dialogue.ask({ name: "ownWalk", stored }),
      deleteSheets: (sheets) => dialogue.ask({ name: "deleteSheets", sheets }),
      giveUpOthers: () => dialogue.ask({ name: "giveUp" }),
      saveKey: async (key) => {
        await confirm();
        now.toSave = key;
        return dialogue.ask({ name: "saveKey", which: key.which, isRequired: key.isRequired, needsSecret: key.needsSecret });
      },
      newFile: async (root) => {
        newFile.hold(root);
        await confirm();
        return newFile.takeBack(await dialogue.ask<Blob>({ name: "newFile" }));
      },
    };
  }
}

/** The person has no custodians, so a failure must not speak of them, unless they do keep a key. */
function inWordsOfService(thrown: unknown): never {
  const problem = problemOf(thrown);
  const isOfNodes = problem.kind.startsWith("custody.") && problem.kind !== "custody.hasKey";
  throw new ProblemError(isOfNodes ? { ...problem, kind: "serviceFails" } : problem);
}

function triedSecret({ recovered }: Try): RecoverResult {
  if (!recovered) {
    throw ProblemError.of("cancelled");
  }
  return recovered;
}

function end({ recovered, newFile, secrets }: Try): void {
  recovered?.dispose();
  newFile.forget();
  Object.assign(secrets, { present: "", former: "" });
}
