/** The people of the story, each with the way in which they must end. */
import { expect } from "vitest";
import type { UnlockedAccount } from "../../../sdk/src/entries/account.js";
import { CustodyError } from "../../../sdk/src/entries/custody.js";
import { listSheets, SheetCode, SheetHolder } from "../../../sdk/src/entries/sheets.js";
import { VaultClient } from "../../../sdk/src/entries/vault.js";
import { PATIENT } from "../../../sdk/test/harness/user.js";
import { drawPasskey } from "../../../sdk/test/passkey/touches.js";
import { Browser, Closing, SECRET, setIn, vaultIn, visitInDotnet, type World } from "./devices.js";
import { digestOf, during, passportIn, Person } from "./person.js";
import { among, type Day, FIRST_NODES, THRESHOLD, without, type Yearly } from "./plan.js";

const KEY_MAIL = "Please unlock your app once, to keep your key safe";
const SHEET_MAIL = "Please print a new recovery sheet";
const ONE_DAY_MS = 24 * 3600 * 1000;

const isFirst = ({ date }: Day): boolean => date === 0;
const isOutdated = (nodes: readonly string[], { present }: Day): boolean => without(nodes, present).length > 0;

/** Unlocks once a year, and sometimes closes the app in the middle. */
export class YearlyVisitor extends Person {
  #timesClosed = 0;

  constructor(
    world: World,
    private readonly sdk: Yearly,
  ) {
    super(world, sdk, ["addressesMissing"]);
  }

  async live(day: Day): Promise<void> {
    if (isFirst(day)) {
      return this.sdk === "browser" ? this.signUp(day) : this.#signUpInDotnet(day);
    }
    if (day.season === "autumn") {
      const at = day.breaks[this.sdk];
      await (at ? this.#unlockAndClose(new Closing(at)) : this.#unlock(day));
    }
  }

  async end(): Promise<void> {
    await this.checkKey();
    expect(this.#timesClosed).toBeGreaterThan(0);
  }

  async #signUpInDotnet(day: Day): Promise<void> {
    this.key = (await visitInDotnet(this.world, this.name, ["create", SECRET, this.passport, this.address])).key;
    await this.checkRecord(day);
  }

  async #unlock(day: Day): Promise<void> {
    if (this.sdk === "browser") {
      return this.visit(day, this.app().unlock(SECRET));
    }
    this.check(day, await visitInDotnet(this.world, this.name, ["unlock", SECRET]));
    await this.checkRecord(day);
  }

  /** A visit without a renewal may never make the call at which the app would close. */
  async #unlockAndClose(closing: Closing): Promise<void> {
    const visit =
      this.sdk === "browser"
        ? during(this.app(closing).unlock(SECRET), (unlocked) => unlocked.attention())
        : visitInDotnet(this.world, this.name, ["unlock", SECRET], closing);
    await visit.catch((thrown: unknown) => (closing.isClosed ? undefined : Promise.reject(thrown)));
    this.#timesClosed += Number(closing.isClosed);
  }
}

/** Uses only a passkey, and types the secret when the app asks for it. */
export class PasskeyUser extends Person {
  readonly #touch = drawPasskey();

  constructor(world: World) {
    super(world, "passkey", ["renewalDue", "addressesMissing"]);
  }

  async live(day: Day): Promise<void> {
    if (isFirst(day)) {
      await this.signUp(day, ({ vault, key }) => vault.slots.add(key, this.#touch(), "Phone"));
    } else if (day.season === "autumn") {
      await this.visit(day, this.app().unlockWithPasskey(this.#touch()));
    }
  }

  async end(): Promise<void> {
    await this.checkKey();
    expect(this.asked).toContain("renewalDue");
  }
}

/** Uses an app that keeps the key on the device and has no vault. Types the secret only when practice is due. */
export class AppUser extends Person {
  readonly #keyOnDevice = crypto.getRandomValues(new Uint8Array(32));

  constructor(world: World) {
    super(world, "app");
  }

  async live(day: Day): Promise<void> {
    const account = this.phone.openWithoutVault(this.world.deployment.published);
    await during(isFirst(day) ? account.create(SECRET, this.#keyOnDevice) : account.unlockWithKey(this.#keyOnDevice), async (unlocked) => {
      const { status, hasAttemptsToSpare } = await unlocked.practice();
      expect([status, hasAttemptsToSpare]).toEqual([isFirst(day) || day.season === "between" ? "notDue" : "due", true]);
      if (status === "due") {
        await unlocked.confirm(SECRET);
      }
    });
    await this.checkRecord(day);
  }

  async end(day: Day): Promise<void> {
    const newDevice = new Browser(this.name).openWithoutVault(this.world.deployment.published);
    // The new device learns of today's practice from the logs, which show an event only after their next checkpoint.
    await during(newDevice.unlockWithKey(this.#keyOnDevice), (unlocked) =>
      expect.poll(() => unlocked.practice(), { timeout: PATIENT.patienceMs }).toMatchObject({ status: "notDue" }),
    );
    await during(newDevice.unlock(SECRET), async ({ key, record }) => {
      expect([key, record!.participants.toSorted()]).toEqual([this.#keyOnDevice, day.present.toSorted()]);
    });
  }
}

/** Has a sheet in the drawer, and comes only when a reminder has arrived. */
export class MailReader extends Person {
  #lastRead = new Date(0);

  constructor(world: World) {
    super(world, "reader", ["sheetWorn", "addressesMissing"]);
  }

  async live(day: Day): Promise<void> {
    if (isFirst(day)) {
      return this.signUp(day, (unlocked) => this.printSheet(unlocked, { kind: "drawer" }));
    }
    const unread = this.world.deployment.mailsTo(this.address).filter(({ arrived }) => arrived > this.#lastRead);
    const reminders = [KEY_MAIL, SHEET_MAIL].filter((wanted) => unread.some(({ subject }) => subject.includes(wanted)));
    this.#lastRead = new Date();
    const due = [...(isOutdated(this.record, day) ? [KEY_MAIL] : []), ...(isOutdated(this.sheet!.nodes, day) ? [SHEET_MAIL] : [])];
    if (day.season !== "between") {
      expect(reminders).toEqual(expect.arrayContaining(due));
    }
    if (reminders.length > 0) {
      await this.visit(day, this.app().unlock(SECRET));
    }
  }

  async end(day: Day): Promise<void> {
    await this.checkKey();
    expect(this.sheet!.nodes.toSorted()).toEqual(day.present.toSorted());
    await during(this.newApp().unlockWithSheet(this.sheet!.code), async ({ key, vault }) => {
      expect([digestOf(key), await passportIn(vault)]).toEqual([this.key, this.passport]);
    });
  }
}

/** Uses a phone each year, and then a laptop that never gets another set file. */
export class LaptopOwner extends Person {
  readonly #laptop = new Browser(this.name);
  readonly #firstFiles = this.world.deployment.published;
  /** The laptop's copy. With it, the laptop unlocks and tidies even when it reaches no node. */
  #keyCopy = new Uint8Array();
  /** The first nodes that have not moved to a successor's address. */
  #known: readonly string[] = FIRST_NODES;

  constructor(world: World) {
    super(world, "laptop", ["sheetWorn", "addressesMissing"]);
  }

  async live(day: Day): Promise<void> {
    this.#known = this.#known.filter((known) => !day.events.some(({ kind, node }) => kind === "handOver" && node === known));
    if (isFirst(day)) {
      await this.signUp(day, (unlocked) => ((this.#keyCopy = unlocked.key.slice()), this.printSheet(unlocked, { kind: "trusted" })));
    } else if (day.season === "autumn") {
      await this.visit(day, this.app().unlock(SECRET));
    } else {
      return;
    }
    const before = await this.#belongings();
    await this.#useLaptop(day);
    expect(await this.#belongings()).toEqual(before);
  }

  async end(day: Day): Promise<void> {
    await this.checkKey();
    expect(await this.#belongings()).toMatchObject({ sheets: [{ nodes: day.present.toSorted() }], passes: [expect.anything()] });
  }

  async #useLaptop({ silent }: Day): Promise<void> {
    const canRecover = without(among(this.record, this.#known), silent).length >= THRESHOLD;
    const isSetOutdated = without(this.record, FIRST_NODES).length > 0;
    const use = async (unlocked: UnlockedAccount) => {
      expect(digestOf(unlocked.key)).toBe(this.key);
      await unlocked.sheets.list();
      const attention = (await unlocked.attention()).map(({ kind }) => kind);
      expect(attention).toEqual(expect.arrayContaining(canRecover && isSetOutdated ? ["outdatedSet"] : []));
    };

    const account = this.#laptop.open(this.#firstFiles);
    expect((await account.look()).status).not.toBe("new");
    await during(account.unlockWithKey(this.#keyCopy, { isCopy: true }), use);
    await during(account.unlock(SECRET), use).catch((thrown: unknown) => {
      if (canRecover || !(thrown instanceof CustodyError)) {
        throw thrown;
      }
    });
  }

  /** It only reads. An account would repair the passes first. */
  async #belongings(): Promise<object> {
    const { custodians, vault } = this.newApp().servers;
    const { record, missingAt, attemptsLeft } = await custodians!.patient().describe();
    const sheets = (await listSheets(custodians!)).sheets.map(({ id, state, nodes }) => ({ id, state, nodes: nodes.toSorted() }));
    const opened = await VaultClient.open(this.#keyCopy, { ...vault!, createAccount: false });
    return { record, missingAt, attemptsLeft, sheets, passes: await opened.passes.list().finally(() => opened.dispose()) };
  }
}

/** Gives a sheet to an heir, and dies. */
export class Deceased extends Person {
  #inherited: string | undefined;

  constructor(world: World) {
    super(world, "deceased");
  }

  async live(day: Day): Promise<void> {
    if (day.heir === "ownerDies") {
      await this.signUp(day, (unlocked) => this.printSheet(unlocked, { kind: "trusted", waitMs: ONE_DAY_MS }));
    } else if (day.heir === "claims") {
      expect(await this.#heir().claim()).toMatchObject({ state: "waiting", margin: 0 });
      await expect(this.#heir().open()).rejects.toMatchObject({ problem: "waiting" });
    } else if (day.heir === "opens") {
      const vault = vaultIn(this.world.deployment.published);
      this.#inherited = await passportIn(await VaultClient.openWithSheet(await this.#heir().open(), { vault, ...PATIENT }));
    }
  }

  async end(): Promise<void> {
    expect(this.#inherited).toBe(this.passport);
  }

  #heir(): SheetHolder {
    return new SheetHolder(setIn(this.world.deployment.published), SheetCode.parse(this.sheet!.code), PATIENT);
  }
}

/** Signs up, and comes back only when it is too late. */
export class Absentee extends Person {
  #daysWithReminder = 0;

  constructor(world: World) {
    super(world, "absent");
  }

  async live(day: Day): Promise<void> {
    if (isFirst(day)) {
      await this.signUp(day);
    }
    const today = this.world.deployment.mailsTo(this.address).filter(({ arrived }) => Date.now() - arrived.getTime() < ONE_DAY_MS);
    this.#daysWithReminder += Number(today.some(({ subject }) => subject.includes(KEY_MAIL)));
  }

  async end({ gone }: Day): Promise<void> {
    const left = without(this.record, gone);
    expect(left.length).toBeLessThan(THRESHOLD);
    expect(this.#daysWithReminder).toBeGreaterThan(1);
    for (const account of [this.app(), this.newApp()]) {
      expect(await account.look()).toMatchObject({ status: "locked", level: "own", loss: left.length > 0 ? "certain" : "possible" });
      await expect(account.create(SECRET)).rejects.toMatchObject({ problem: "notNew" });
    }
  }
}
