/** "Stay unlocked in this tab" (stay-unlocked.md). The page stores the record: the level, a space, and the SDK's record. */
import { TabKeys } from "@custodian/client/vault";
import type { Account } from "../account/account.js";
import type { Session } from "../account/session.js";
import type { Entrance } from "./entrance.js";

/** Keeps the root of an open vault for the next page of this tab. */
export class StayUnlocked {
  readonly #keys: TabKeys;
  /** The root that the page's record has. */
  #root: Uint8Array;

  constructor(private readonly session: Session) {
    this.#keys = new TabKeys(session.account.vaultOptionsOrThrow());
    this.#root = session.key.root;
  }

  /** Extends the record, or makes a new one if the vault has deleted its half or the root has changed. */
  async keep(record: string | null, keepMs: number): Promise<string> {
    const { root, level } = this.session.key;
    if (record?.startsWith(`${level} `) && root === this.#root && (await this.#keys.extend(ofSdk(record), keepMs))) {
      return record;
    }
    await this.end(record);
    // This fails if another device has replaced the root.
    await this.session.vault.refresh();
    const kept = await this.#keys.keep(root, keepMs);
    this.#root = root;
    return `${level} ${kept}`;
  }

  async end(record: string | null): Promise<void> {
    await this.#keys.end(ofSdk(record ?? ""));
  }
}

/**
 * Opens the vault with a record. False if the person must unlock as usual, also if the vault does not answer.
 * @param keepMs How long the record lasts from now on. With 0, it ends and opens nothing.
 */
export async function redeemRecord(account: Account, entrance: Entrance, record: string, keepMs: number): Promise<boolean> {
  const keys = new TabKeys(account.vaultOptionsOrThrow());
  const root = await (keepMs > 0 ? keys.reopen(ofSdk(record), keepMs) : keys.end(ofSdk(record))).catch(() => undefined);
  if (!root) {
    return false;
  }
  const level = record.startsWith("own ") ? "own" : "custodians";
  try {
    await entrance.enter((sdk) => sdk.unlockWithKey(root, { level, isCopy: true }));
    return true;
  } catch {
    return false;
  } finally {
    root.fill(0);
  }
}

function ofSdk(record: string): string {
  return record.slice(record.indexOf(" ") + 1);
}
