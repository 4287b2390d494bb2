import { equalBytes, zero } from "../base/bytes.js";
import type { RecoverySession } from "../custody/client.js";
import type { RecoverOptions } from "../custody/options.js";
import type { AccountDescription } from "../custody/results.js";
import { PUBLIC_SECRET } from "../custody/secrets/advice.js";
import { madeFor, makeRoot, rootInFile } from "../keys/roots.js";
import { isBeingReplaced } from "../new-key/replacement-tag.js";
import type { PasskeyTouch } from "../passkey/ceremonies.js";
import type { UserServers } from "../servers/user-servers.js";
import { copyOf } from "../sheets/listing.js";
import type { ReadAhead } from "../vault/account/read-ahead.js";
import { SHORTEST_ROOT } from "../vault/formats/root.js";
import type { ReadAheadOptions } from "../vault/options.js";
import { Context, vaultCode } from "./context.js";
import { AccountError, rethrowForService } from "./errors.js";
import { type AccountLogin, type FilesOptions, partsOf, type PublishedFiles } from "./files.js";
import { LevelFinder } from "./level-finder.js";
import type { AccountOptions, KeyOptions, OwnerKeyOptions } from "./options.js";
import { finishOwnRecord } from "./second-try.js";
import type { AccountState, Starts } from "./state.js";
import type { UnlockedAccount } from "./unlocked-account.js";

/** Loads `UnlockedAccount` on demand, so that an app's first screen does not wait for its code. */
const unlockedCode = async (): Promise<typeof UnlockedAccount> => (await import("./unlocked-account.js")).UnlockedAccount;

/**
 * One user's key, and their vault if the app has one. This is the class to begin with.
 *
 * ```ts
 * const account = await CustodianAccount.fromFiles({ custodians, vault }, tokens);
 * const { status, error } = await account.look();
 * if (status === "unknown") throw error;
 * const unlocked = status === "new" ? await account.create(secret) : await account.unlock(secret);
 * show(await unlocked.attention());
 * await unlocked.vault.put(file, { name: "Passport" });
 * unlocked.dispose();
 * ```
 *
 * Each method that creates or unlocks returns an {@link UnlockedAccount}, and takes all steps that a safe unlocking needs. A key that you
 * pass stays yours: the account works on a copy.
 *
 * A refusal is an {@link AccountError}. Failures of nodes and vault are a `CustodyError` or a `VaultError`.
 */
export class CustodianAccount {
  readonly #context: Context;
  readonly #finder: LevelFinder;
  /** The recovery that {@link prepare} began while the user typed the secret, and the number of the enrolment that it is for. */
  #prepared: { readonly start: number; readonly recovery: RecoverySession } | undefined;
  #readAhead: ReadAhead | undefined;
  /** How many calls are opening the vault. They download its list by themselves, so it is too late to read ahead. */
  #openings = 0;
  /** Whether the last {@link look} has found a new user. */
  #isNew = false;

  /** For an app that makes the clients itself. Pass the custodians' main client, and not a client from `forRestart`. */
  constructor(
    readonly servers: UserServers,
    options: AccountOptions = {},
  ) {
    this.#context = new Context(servers, options);
    this.#finder = new LevelFinder(this.#context);
  }

  /**
   * The account of the user who is logged in now. It keeps the device's notes, its attempts and the vault's list of items in `storage`, or
   * in IndexedDB.
   * @throws {FieldError} It names the file and the first field that is wrong. If the login gives no token, its own failure is thrown.
   */
  static async fromFiles(
    files: PublishedFiles,
    login: AccountLogin,
    options: FilesOptions & OwnerKeyOptions = {},
  ): Promise<CustodianAccount> {
    const [servers, notes] = await partsOf(files, login, options);
    return new CustodianAccount(servers, { notes, ownerKeyStore: options.ownerKeyStore, isKeyRandom: options.isKeyRandom });
  }

  /** Says whether the user is new or has a key to unlock, and who keeps that key. It costs no attempt, and never throws. */
  async look(): Promise<AccountState> {
    const [state, startsToChoose] = await this.#withTokenCache(() =>
      Promise.all([
        this.#finder.find().catch((error: unknown) => ({ status: "unknown" as const, error: error as Error, start: 0 })),
        // A failure to list the user's later enrolments is ignored, so that the user can still unlock their first key.
        this.#finder.startsToChoose().catch(() => []),
      ]),
    );
    this.#isNew = state.status === "new";
    return { ...state, startsToChoose };
  }

  /**
   * Lists the user's enrolments at the custodians, and the unused numbers. Number 0 is the first enrolment, and 1 to 9 are fresh starts:
   * later enrolments under new secrets. It costs no attempt.
   */
  async starts(): Promise<Starts> {
    return this.#withTokenCache(() => this.#context.starts());
  }

  /**
   * Selects which of the user's enrolments later calls use: 0 for the first, or the number that the user was told when they enrolled again
   * under a new secret (a fresh start). Pass only a number that the user has picked. A thief of the login could enrol a guessed secret
   * under another number, and would learn from a try there whether the guess is right.
   * @param number Undefined clears the choice.
   */
  chooseStart(number: number | undefined): void {
    this.#context.chosenStart = number;
  }

  /**
   * Makes {@link unlock} faster; call it when the user begins to type. It returns the attempts left, and the wait before the next attempt.
   */
  async prepare(): Promise<AccountState> {
    const start = await this.#context.start();
    const recovery = await this.#context.custodians(start).prepareRecovery();
    this.#prepared = { start, recovery };
    return { status: "locked", level: "custodians", description: recovery.account, start, startsToChoose: [] };
  }

  /**
   * Makes {@link unlock} or {@link create} faster; call it when the user begins to type. It loads the code that they need, and sends a
   * browser's preflights. A new device also fetches the vault's encrypted list of items. It costs no attempt, and appears in no history.
   */
  async readAhead(options: ReadAheadOptions = {}): Promise<void> {
    const { custodians, vault } = this.servers;
    const isNew = this.#isNew;
    this.#warmUpVault(isNew);
    const [code] = await Promise.all([vault && vaultCode(), unlockedCode(), isNew && custodians?.warmUp("signUp")]);
    if (vault && !isNew && this.#openings === 0) {
      this.#readAhead ??= code?.VaultClient.readAhead(vault, options);
    }
  }

  /**
   * Has the custodians keep a new user's key under this secret. The vault is created only after a test recovery of the key has worked.
   * After a failure or a crash, call it again with the same secret: this device then finishes its own sign-up, as {@link unlock} does too.
   * @param key The app's own key. For a vault it needs 32 random bytes, and if the user has a vault, it must open that vault. Default: the
   * SDK generates a key. Only a generated key lets the vault change a forgotten secret.
   * @throws {AccountError} `notNew`, `shortKey`; `earlierSecret`: an earlier try has stored the key under another secret.
   */
  async create(secret: string, key?: Uint8Array): Promise<UnlockedAccount> {
    return this.#withTokenCache(() => this.#create(secret, key));
  }

  /**
   * Gives a new key to a user who has lost both secret and key. It adds an enrolment (a fresh start) under the lowest free number, and
   * deletes nothing: the former secret still gives the former key. Tell the user the `present` number of {@link starts}.
   * @param key As for {@link create}. It is required if the app has no vault and sets `isKeyRandom`, because such an app has its own keys.
   * @throws {AccountError} `noFreeStart`; `notNew`: the user has a vault, which must be reset first.
   */
  async beginAgain(secret: string, key?: Uint8Array): Promise<UnlockedAccount> {
    if (!key && !this.servers.vault && this.#context.options.isKeyRandom) {
      throw new RangeError("key should be given, because isKeyRandom says that the app makes its own keys");
    }
    return this.#withTokenCache(() => this.#create(secret, key, true));
  }

  /**
   * Has the service keep a new user's key. **The service, and anybody with the login, can then open the vault.**
   * @throws {AccountError} `notNew`, `notAtService`, `serviceFails`
   */
  async createWithService(): Promise<UnlockedAccount> {
    return this.#withTokenCache(async () => {
      if ((await this.#context.ownSignUp()) && (await this.#finder.find()).level === "service") {
        return this.#recoverAtService(false);
      }
      if (!(await this.#finder.requireNew()).mayUseService) {
        throw new AccountError("notAtService");
      }
      // Before enrolling, note that the service keeps the key. The device may remember custodians or a key file, from a vault that was
      // deleted elsewhere. After a crash it would then never ask the service, and miss the new record.
      await this.#context.notes.note({ level: "service" });
      const { service } = this.#context;
      const root = makeRoot("service");
      await service.client
        .with({ onDepositing: (signUp) => this.#context.note({ signUp }) })
        .enroll(root, PUBLIC_SECRET)
        .catch(rethrowForService)
        .finally(() => zero(root));
      return this.#recoverAtService(true);
    });
  }

  /**
   * Creates a vault under a key that only the user keeps.
   * @param file Make a key with `makeRoot("own")`, have the user save it and pick that file again, and pass its content.
   * @throws {AccountError} `notNew`
   */
  async createWithKey(file: Uint8Array): Promise<UnlockedAccount> {
    return this.#withTokenCache(async () => {
      const key = rootInFile(file);
      try {
        if (madeFor(key) !== "own" || !this.servers.vault) {
          throw new RangeError('file should have a key of makeRoot("own"), and the account a vault');
        }
        await this.#finder.requireNew();
        const source = { key, level: "own", isFromHolder: true, mayBeginVault: true } as const;
        return await (await unlockedCode()).byKey(this.#context, source, { beginsVault: true });
      } finally {
        zero(key);
      }
    });
  }

  /**
   * Recovers the key from the custodians. If the vault then fails to open, the call still succeeds, and `attention` reports the failure. If
   * the set of custodians has changed, the account moves the key to the present ones in the background. Wait for `idle` before your program
   * exits.
   * @throws {WrongSecretError | LockedError | RecordNotFoundError | RecordLostError | TooFewNodesError}
   */
  async unlock(secret: string): Promise<UnlockedAccount> {
    return this.#withTokenCache(() => this.#recover(secret));
  }

  /**
   * Unlocks with the content of a key file, or with a key that the app has kept. It never creates a vault.
   * @throws {AccountError} `otherKey`. An account without a vault cannot check the key.
   */
  async unlockWithKey(key: Uint8Array, options: KeyOptions = {}): Promise<UnlockedAccount> {
    return this.#withTokenCache(() => this.#unlockWithKey(key, options));
  }

  /**
   * Unlocks with the code of one of the user's own recovery sheets. A sheet of the kind `drawer` opens at once. For any other sheet, start
   * its waiting time with `SheetHolder`.
   * @throws {SheetCodeError | SheetError | AccountError} `otherSheet`: the sheet is another user's, or does not open the vault. Anybody can
   * make a sheet with a key of their choice.
   */
  async unlockWithSheet(code: string): Promise<UnlockedAccount> {
    return this.#withTokenCache(async () => {
      const key = await (await import("./other-ways.js")).keyOfSheet(this.#context, code);
      return this.#unlockWithKey(key, { isCopy: true }).finally(() => zero(key));
    });
  }

  /**
   * Unlocks with a passkey. It needs only the vault, so it works while the custodians are down.
   * @param touch A passkey's answer, whose output this call zeroes. Default: the browser asks for one of the user's passkeys.
   * @throws {PasskeyError | AccountError} `passkeyRemoved`, `otherPasskey`
   */
  async unlockWithPasskey(touch?: PasskeyTouch): Promise<UnlockedAccount> {
    return this.#withTokenCache(async () => {
      const key = await (await import("./other-ways.js")).keyOfPasskey(this.#context, touch);
      return this.#unlockWithKey(key, { isCopy: true }).finally(() => zero(key));
    });
  }

  /**
   * Gets the key from the service. It needs only the login.
   * @throws {AccountError} `notAtService`: the service does not keep this user's key. Call {@link look} again.
   */
  async unlockWithService(): Promise<UnlockedAccount> {
    return this.#withTokenCache(async () => {
      // Check again who keeps the key: on another device, the user may have switched to custodians or a key file since the app called
      // `look`.
      const { level } = await this.#finder.find();
      if (level !== "service" && !(await this.isMoveBrokenOff())) {
        throw new AccountError("notAtService");
      }
      return this.#recoverAtService(false);
    });
  }

  /**
   * Whether the user's switch from a key that the service keeps to custodians or a key file was interrupted. Only in that case may a user
   * who has a key with the custodians call {@link unlockWithService}. They can then only read the vault, and begin the switch again.
   */
  async isMoveBrokenOff(): Promise<boolean> {
    const context = this.#context;
    return (
      (await this.#finder.mayAskService()) &&
      (await (await vaultCode()).VaultClient.describe(context.vault)).isRootChanging &&
      (await context.describeService()).record !== undefined
    );
  }

  /** False if the user has a vault that this key does not open. */
  async fitsVault(key: Uint8Array): Promise<boolean> {
    return this.#context.fitsVault(key);
  }

  /** Recovery options that select the key that opens the user's vault, because one secret may open several records. */
  get #optionsForVaultKey(): RecoverOptions {
    return { accept: (key) => this.fitsVault(key), acceptsOnlyRecord: true };
  }

  /** Nothing waits for this, and a step that needs the vault's code reports a failure to load it. */
  #warmUpVault(isNew: boolean): void {
    const { vault } = this.servers;
    if (vault) {
      vaultCode()
        .then(({ warmUpVault }) => warmUpVault(vault, isNew))
        .catch(() => undefined);
    }
  }

  /** Runs one public call with a token cache, so that the app is asked only once for each server's token. */
  async #withTokenCache<T>(work: () => Promise<T>): Promise<T> {
    return this.#context.tokens.during(work);
  }

  async #create(secret: string, key?: Uint8Array, isFreshStart = false): Promise<UnlockedAccount> {
    const context = this.#context;
    const root = key ? copyOf(key) : makeRoot("custodians");
    try {
      if (this.servers.vault && root.length < SHORTEST_ROOT) {
        throw new AccountError("shortKey");
      }
      if (context.options.ownerKeyStore && !context.isRandom(root)) {
        throw new RangeError("with ownerKeyStore, key should have 32 random bytes or more, and isKeyRandom should be set");
      }
      this.#warmUpVault(true);
      const [start, Unlocked] = await Promise.all([isFreshStart ? context.freeStart() : context.start(), unlockedCode()]);
      if (await finishOwnRecord(context.custodians(start), await context.ownSignUp(), secret, key && root, context.reporting)) {
        await context.rememberStart(start);
        return await this.#recover(secret);
      }
      const custodians = context.custodians(start).with({
        // The note comes first. If the record never arrives, the note matches no record, and so has no effect.
        onDepositing: (record) => {
          context.unfinished = { records: [record], freshStart: isFreshStart ? start : undefined };
          return context.note({ signUp: record });
        },
      });
      const options = { ...context.reporting, ...this.#optionsForVaultKey };
      const recovered = await custodians.enrollAndRecover(root, secret, options, {
        check: (atCustodians) => this.#requireMayEnrol(start, atCustodians, key && root),
        onEnrolled: () => context.rememberStart(start),
      });
      this.#prepared = undefined;
      this.#finder.hasNoRecord = this.#isNew = false;
      return await this.#open((readAhead) => Unlocked.byRecovery(context, start, recovered, secret, { beginsVault: true, readAhead }));
    } finally {
      zero(root);
    }
  }

  /** Checks again that the user is new, because another device may have created a key meanwhile. */
  async #requireMayEnrol(start: number, atCustodians: Promise<AccountDescription>, ownKey: Uint8Array | undefined): Promise<void> {
    const { status, level, loss } = await this.#finder.findAtSignUp(start, atCustodians);
    // A record whose custodians have closed is not overwritten, because a closed node may come back. Its user must enrol again, beside
    // that record.
    const hasOwnKey = level === "own" && loss !== "certain";
    // A user with a key file may enrol that key, unless it was made for the service: custodians cannot protect a key that the service
    // knows.
    const isKeyOfVault = hasOwnKey && ownKey !== undefined && madeFor(ownKey) !== "service" && (await this.#context.fitsVault(ownKey));
    if (status !== "new" && !isKeyOfVault) {
      throw new AccountError("notNew");
    }
  }

  async #unlockWithKey(key: Uint8Array, { isCopy = false, level }: KeyOptions): Promise<UnlockedAccount> {
    this.#warmUpVault(false);
    const given = copyOf(key);
    const normalised = rootInFile(key);
    try {
      // Use the normalised key, because an editor may have changed the file's line ends. But keep the exact bytes if they open a vault: it
      // was then created from the changed file.
      const { vault } = this.servers;
      const isExact = vault && !equalBytes(given, normalised) && (await (await vaultCode()).opensVault(given, vault));
      const root = isExact ? given : normalised;
      const made = madeFor(root) ?? "custodians";
      const isOnlyWithUser = !level && vault && made === "custodians" && (await this.#finder.lacksRecord());
      level ??= isOnlyWithUser ? "own" : made;
      const source = { key: root, level, isFromHolder: level === "own" && !isCopy, mayBeginVault: false };
      const Unlocked = await unlockedCode();
      return await this.#open((readAhead) => Unlocked.byKey(this.#context, source, { readAhead, checksKey: true }));
    } finally {
      zero(given, normalised);
    }
  }

  async #recover(secret: string): Promise<UnlockedAccount> {
    const context = this.#context;
    this.#warmUpVault(false);
    // Load the code before the recovery. If the download failed after the user's last attempt, the recovered key would be lost.
    const [start, signUp = [], Unlocked] = await Promise.all([context.start(), context.ownSignUp(), unlockedCode()]);
    const recovery = this.#prepared?.start === start ? this.#prepared.recovery : context.custodians(start);
    const recovered = await recovery
      .recover(secret, { ...context.reporting, ...this.#optionsForVaultKey })
      .catch((thrown: unknown) => this.#finder.throwWithFreshStarts(thrown, start));
    this.#prepared = undefined;
    this.#finder.hasNoRecord = this.#isNew = false;
    // Only the device that began a sign-up creates the missing vault. On any other device, the vault may have lost the account.
    const beginsVault = signUp.includes(recovered.record.id);
    return this.#open((readAhead) => Unlocked.byRecovery(context, start, recovered, secret, { beginsVault, readAhead }));
  }

  async #recoverAtService(isJustEnrolled: boolean): Promise<UnlockedAccount> {
    this.#warmUpVault(isJustEnrolled);
    const [signUp = [], Unlocked] = await Promise.all([this.#context.ownSignUp(), unlockedCode()]);
    const recovered = await this.#context.service.recover(this.#optionsForVaultKey).catch(rethrowForService);
    // The record of an interrupted sign-up may still be PENDING, so the vault waits until this recovery has put it into effect.
    const beginsVault = isJustEnrolled || (signUp.includes(recovered.record.id) && (await recovered.settlement).isInEffect);
    const source = { key: recovered.privateKey, level: "service", isFromHolder: true, mayBeginVault: !isBeingReplaced(recovered) } as const;
    return this.#open((readAhead) => Unlocked.byKey(this.#context, source, { beginsVault, readAhead, atService: recovered }));
  }

  async #open(open: (readAhead: ReadAhead | undefined) => Promise<UnlockedAccount>): Promise<UnlockedAccount> {
    this.#openings++;
    return open(this.#readAhead).finally(() => this.#openings--);
  }
}
