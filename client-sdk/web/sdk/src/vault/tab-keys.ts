/** A root that survives the reload of a tab, for a short time (stay-unlocked.md). */
import { hkdf } from "@noble/hashes/hkdf.js";
import { fromBase64Url, toBase64Url } from "../base/base64.js";
import { concat, labelled, pad, randomBytes, sha256, zero } from "../base/bytes.js";
import { read, wholeNumber } from "../base/json.js";
import { Vault } from "../generated/custodian/vault/v1/vault_pb.js";
import { Calls } from "./account/calls.js";
import { BLOCK, openPadded, orNothing, seal } from "./formats/jose.js";
import type { VaultOptions } from "./options.js";

const HALF_BYTES = 32;
const LONGEST_MS = 15 * 60_000;

/** The tab's half, and the JWE. */
const RECORD = /^([\w-]{42}[AEIMQUYcgkosw048]) ([\w.-]+)$/;

/**
 * Lets a tab open the vault again after a reload. The tab keeps a record in `sessionStorage`, and the vault keeps a half of that record's
 * key for at most 15 minutes. After that, the record opens nothing.
 *
 * Until then, the record and the login together give the root. So use this only for a person who has chosen it.
 *
 * A failure is a `VaultError`. A wrong argument is a `FieldError`.
 */
export class TabKeys {
  readonly #calls: Calls;

  constructor(options: VaultOptions) {
    this.#calls = new Calls(options);
  }

  /**
   * Returns the record for the tab.
   * @param keepMs How long it opens: 1 to 900,000.
   */
  async keep(root: Uint8Array, keepMs: number): Promise<string> {
    requireTime(keepMs);
    const [padded, own, other] = [pad(root, BLOCK), randomBytes(HALF_BYTES), randomBytes(HALF_BYTES)];
    try {
      const sealed = await this.#withKey(own, other, (key) => seal("tab-root", padded, key));
      zero(await this.#call(own, keepMs, other));
      return `${toBase64Url(own)} ${sealed}`;
    } finally {
      zero(padded, own, other);
    }
  }

  /** Lets a record open for `keepMs` from now on. False if it opens nothing any more. */
  async extend(record: string, keepMs: number): Promise<boolean> {
    const root = await this.reopen(record, keepMs);
    zero(root);
    return root !== undefined;
  }

  /**
   * The same, but it returns the root, for the caller to zero. Undefined if the record has ended, is damaged, or is somebody else's.
   * Such a root does not show that the person still knows their secret.
   */
  async reopen(record: string, keepMs: number): Promise<Uint8Array | undefined> {
    requireTime(keepMs);
    const { own, sealed = "" } = partsOf(record);
    let other: Uint8Array | undefined;
    try {
      other = own && (await this.#call(own, keepMs));
      return own && other?.length ? await this.#withKey(own, other, (key) => orNothing(openPadded("tab-root", sealed, key))) : undefined;
    } finally {
      zero(own, other);
    }
  }

  /** Makes the vault delete its half now. */
  async end(record: string): Promise<void> {
    const { own } = partsOf(record);
    if (own) {
      await this.#call(own, 0).finally(() => zero(own));
    }
  }

  /** Returns the vault's half; it is empty if the vault has none. */
  async #call(own: Uint8Array, keepMs: number, half?: Uint8Array): Promise<Uint8Array> {
    const name = sha256(labelled("custodian/vault/v1 tab name", own));
    return (await this.#calls.unary(Vault.method.keepHalf, { name, half, keepMs })).half;
  }

  async #withKey<T>(own: Uint8Array, other: Uint8Array, use: (key: Uint8Array) => Promise<T>): Promise<T> {
    const { vault, iss, sub } = await this.#calls.account();
    const both = concat(own, other);
    const key = hkdf(sha256, both, undefined, labelled("custodian/vault/v1 tab", vault, iss, sub), 32);
    return use(key).finally(() => zero(both, key));
  }
}

function partsOf(record: string): { own?: Uint8Array; sealed?: string } {
  const [, own, sealed] = RECORD.exec(record) ?? [];
  return { own: own === undefined ? undefined : fromBase64Url(own), sealed };
}

/** @throws {FieldError} */
function requireTime(keepMs: number): void {
  read(wholeNumber(1, LONGEST_MS), keepMs, "keepMs");
}
