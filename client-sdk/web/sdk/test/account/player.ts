/** Plays the steps of account-v1.json against the real servers. */
import { CustodianAccount, makeRoot, type UnlockedAccount } from "../../src/entries/account.js";
import { bytesOf, equalBytes, randomBytes } from "../../src/base/bytes.js";
import { VaultClient } from "../../src/entries/vault.js";
import { Line, VAULT } from "../harness/line.js";
import { holderOf } from "../harness/sheet-owner.js";
import { CHEAP, PATIENT, realm, User } from "../harness/user.js";

export interface Scenario {
  readonly name: string;
  readonly servers?: ("custodians" | "service" | "vault")[];
  readonly maxAttempts?: number;
  /** The app has a store for owner keys. With `random`, it also declares its own keys random. With `named`, the store has names too. */
  readonly ownerKeys?: "made" | "random" | "named";
  readonly steps: Step[];
}

type Step = { do: string; expect?: unknown; fails?: string } & Record<string, any>;

const CONTENT = "1990-04-17";

export class Player {
  readonly line = new Line();
  user = new User();
  account!: CustodianAccount;
  unlocked!: UnlockedAccount;
  #saved = new Uint8Array();
  #kept: UnlockedAccount | undefined;
  #code = "";
  /** The servers whose tokens the last step has asked for. */
  #asked: string[] = [];
  readonly #texts = new Map<string, string>();
  #isStoreBroken = false;
  #wasLockedOut = false;
  #login = { user: this.user };

  constructor(private readonly scenario: Omit<Scenario, "name" | "steps"> = {}) {}

  /** What the step gives, in the words of the file. */
  async take(step: Step): Promise<Pick<Step, "expect" | "fails">> {
    try {
      return { expect: await this.#run(step) };
    } catch (thrown) {
      return { fails: nameOf(thrown) };
    } finally {
      await this.unlocked?.idle();
    }
  }

  async newDevice(step: Partial<Step> = {}): Promise<void> {
    const { retired = [], gone = [], dropped = [], threshold = 3, minThreshold = threshold } = step;
    const shrunk = { threshold: 1, nodes: realm.service.nodes.map((node, at) => ({ ...node, retired: at > 0 })) };
    const service = { ...realm.service, ...(step.serviceShrinks && shrunk) };
    const { servers = ["custodians", "service", "vault"], maxAttempts } = this.scenario;
    const nodes = realm.set.nodes
      .map((node, at) => ({ ...node, retired: retired.includes(at + 1) }))
      .map((node, at) => (gone.includes(at + 1) ? { ...node, retired: true, address: `https://${node.node_id}.invalid` } : node))
      .filter((_, at) => !dropped.includes(at + 1));
    const all = { custodians: { ...realm.set, nodes, threshold, min_threshold: minThreshold }, service, vault: realm.vault };
    const files = Object.fromEntries(servers.map((name) => [name, all[name]]));
    const login = (this.#login = { user: this.user });
    const options = { ...PATIENT, trust: "browser", stretching: CHEAP, maxAttempts, fetch: this.line.fetch } as const;
    const { ownerKeys = this.scenario.ownerKeys } = step;
    const token = (server: string) => {
      this.#asked.push(server);
      return login.user.token(server);
    };
    this.account = await CustodianAccount.fromFiles(files, token, {
      ...options,
      ownerKeyStore: ownerKeys && {
        hasNames: ownerKeys === "named",
        load: (name = "default") => this.#texts.get(name),
        save: async (text, name = "default") => (this.#isStoreBroken ? cut() : this.#texts.set(name, text)),
      },
      isKeyRandom: ownerKeys === "random" || ownerKeys === "named",
    });
  }

  async #run(step: Step): Promise<unknown> {
    const { account, unlocked } = this;
    const enter = async (way: Promise<UnlockedAccount>) => void (this.unlocked = await way);
    const asked = this.#asked.splice(0);
    switch (step.do) {
      case "mostTokens":
        return Math.max(...asked.map((server) => asked.filter((other) => other === server).length));
      case "breakOwnerKeyStore":
        return void (this.#isStoreBroken = true);
      case "newUser":
        this.user = new User();
        return this.newDevice();
      case "newDevice":
        return this.newDevice(step);
      case "otherLogin":
        return void (this.#login.user = new User());
      case "silence":
        return this.#silence(step);
      case "loseAnswers":
        return void this.line.on(namesOf(step.nodes), step.call, (_, send) => send().then(cut));
      case "hideOnce": {
        const hiding = new Set(namesOf(step.nodes));
        return void this.line.lie([...hiding], "Describe", ({ nodeId, records }) => hiding.delete(nodeId) && records.splice(0));
      }
      case "cannotEvaluate":
        return void this.line.lie(namesOf(step.nodes), "Describe", ({ records }) =>
          records.forEach((record: object) => Object.assign(record, { unavailable: true, retryAfterMs: 30_000n })),
        );
      case "keptAt": {
        const { record, missingAt } = await this.unlocked.servers.custodians!.describe();
        return [record!.participants, missingAt]
          .map((nodes) => nodes.join("").replaceAll("node-", ""))
          .filter(Boolean)
          .join(" without ");
      }
      case "mend":
        return this.line.repair();
      case "loseVault":
        return (await VaultClient.open(unlocked.key, this.user.vaultOptions())).deleteAccount();
      case "askForReset":
        return void (await VaultClient.reset(this.user.vaultOptions()));
      case "look": {
        const { status, level, loss, startsToChoose } = await account.look();
        return [status, level, loss, ...startsToChoose.map(({ number }) => `choose ${number}`)].filter(Boolean).join(" ");
      }
      case "attemptsLeft":
        return (await account.look()).description?.attemptsLeft;
      case "chooseStart":
        return account.chooseStart(step.number);
      case "create":
      case "beginAgain":
        return enter(account[step.do](step.secret, step.key && this.#key(step.key)));
      case "createWithKey":
        return enter(account.createWithKey(makeRoot("own")));
      case "createWithService":
      case "unlockWithService":
        return enter(account[step.do]());
      case "unlock":
        return enter(account.unlock(step.secret));
      case "unlockAndLock":
        return this.#unlockAndLock(step.secret);
      case "unlockWithKey":
        return enter(account.unlockWithKey(this.#key(step.key)));
      case "unlockWithSheet":
        return enter(account.unlockWithSheet(this.#code));
      default:
        return this.#runUnlocked(step, unlocked);
    }
  }

  async #runUnlocked(step: Step, unlocked: UnlockedAccount): Promise<unknown> {
    switch (step.do) {
      case "keepUnlocked":
        return void (this.#kept = unlocked);
      case "backToKept":
        return void (this.unlocked = this.#kept!);
      case "serviceThreshold":
        return (await unlocked.servers.service!.describe()).record!.threshold;
      case "records":
        return 1 + (await unlocked.servers.custodians!.describe()).leftovers.length;
      case "generation":
        return Number((await unlocked.servers.custodians!.describe()).record!.generation);
      case "saveKey":
        return void (this.#saved = unlocked.key.slice());
      case "isSavedKey":
        return equalBytes(unlocked.key, this.#saved);
      case "keyLength":
        return unlocked.key.length;
      case "wasLockedOut":
        return this.#wasLockedOut;
      case "put":
        return void (await unlocked.vault.put(CONTENT, { name: "Date of birth" }));
      case "read": {
        const [item] = unlocked.vault.list();
        return item !== undefined && (await (await unlocked.vault.get(item.id)).data.text()) === CONTENT;
      }
      case "attention":
        return (await unlocked.attention()).map(({ kind, next, custodians = [] }) =>
          `${kind} ${next} ${custodians.map(({ id }) => id.at(-1)).join("")}`.trim(),
        );
      case "practice": {
        const { status, hasAttemptsToSpare } = await unlocked.practice();
        return hasAttemptsToSpare ? `${status} spare` : status;
      }
      case "makeSheet": {
        const draft = await unlocked.sheets.begin({ kind: step.kind });
        this.#code = draft.code.format();
        return void (await draft.finish(this.#code.slice(-4)));
      }
      case "claimSheet":
        return void (await holderOf({ code: this.#code }).claim());
      case "stopSheet":
        return void (await unlocked.sheets.stop((await unlocked.sheets.list()).sheets[0]!));
      case "replaceKey": {
        const secret = (which: string) => step[`${which}Secret`] ?? step.secret;
        const ask = { secret, saveKey: () => true, isOwnWalk: () => "formerSecret" in step };
        const onLockOut = () => (this.#wasLockedOut = true);
        return unlocked.replaceKey({ goal: step.goal, newHolder: step.newHolder, newKey: step.key && this.#key(step.key), ask, onLockOut });
      }
      case "deleteEverything":
        return (await unlocked.deleteEverything()).left.map(({ number }) => number);
      default:
        return (unlocked as any)[step.do](step.secret);
    }
  }

  #silence({ vault, nodes, call, after }: Step): void {
    const { line } = this;
    const before = line.sent(after).length;
    line.on(vault ? [VAULT] : namesOf(nodes), call, (_, send) => (after && line.sent(after).length === before ? send() : cut()));
  }

  /** Locks the account when its renewal has begun. */
  async #unlockAndLock(secret: string): Promise<void> {
    const unlocking = this.account.unlock(secret);
    this.line.on(["node-1"], "Prepare", (_, send) => unlocking.then((unlocked) => unlocked.dispose()).then(send));
    await (await unlocking).idle();
  }

  #key(name: string): Uint8Array {
    const saved = new TextDecoder().decode(this.#saved);
    const keys = { app: randomBytes(32), short: randomBytes(16), zeros: new Uint8Array(32), saved: this.#saved };
    return keys[name] ?? bytesOf(saved.replaceAll("\n", "\r\n"));
  }
}

const cut = () => Promise.reject(new TypeError("the line is cut"));
const namesOf = (numbers: number[]) => numbers.map((number) => `node-${number}`);

function nameOf(thrown: any): string {
  const reasons: Record<string, string> = {
    RangeError: "argument",
    AccountError: thrown.problem,
    VaultError: `vault ${thrown.failure}`,
    SheetError: `sheet ${thrown.problem}`,
    NewKeyError: `walk ${thrown.obstacle}`,
  };
  return (
    reasons[thrown.name] ??
    (thrown.nodes ? [thrown.name.replace(/Error$/, ""), ...(thrown.freshStarts ?? [])].join(" ") : String(thrown.stack))
  );
}
