import * as v from "valibot";
import { readFile } from "../base/json.js";
import type { CustodianLogKeys } from "../log/log-keys.js";
import { addressFields, type TrustOptions } from "../transport/address.js";
import type { TransportOptions } from "../transport/server.js";
import type { TokenCache } from "../transport/token-cache.js";
import type { SubjectClaim, User } from "../transport/token.js";
import type { ReadAhead } from "./account/read-ahead.js";
import { VaultName } from "./formats/forms.js";
import type { VaultContact } from "./results.js";

/** Where a vault is. */
export class VaultPlace {
  private constructor(
    readonly id: string,
    readonly address: string,
    /** The `aud` of its access tokens. */
    readonly audience: string,
    readonly subjectClaim: SubjectClaim,
  ) {}

  /**
   * Reads a vault's file.
   * @param file The file's text, or its parsed JSON.
   * @throws {FieldError} It names the first field that is wrong.
   */
  static parse(file: string | object, options: TrustOptions = {}): VaultPlace {
    const text = v.optional(v.string());
    const tokens = { audience: text, resource: text, scope: text, subject_claim: v.optional(v.picklist(["sub", "oid"]), "sub") };
    const fields = readFile(v.strictObject({ vault_id: VaultName, ...addressFields(options), ...tokens }), file);
    return new VaultPlace(fields.vault_id, fields.address, fields.audience ?? fields.vault_id, fields.subject_claim);
  }
}

/** Keeps what a device knows of its account, as one encrypted text. With it, the device starts faster and notices a vault that goes back. */
export interface VaultStore {
  load(): string | undefined | Promise<string | undefined>;
  save(text: string, place: SavedPlace): void | Promise<void>;
  /** Forgets the text. An account calls this when it deletes the vault. */
  clear?(): void | Promise<void>;
}

/** A store that several tabs share takes a text only if it still has the one that this replaces, or one with a lower counter. */
export interface SavedPlace {
  /** The number of the account's last Change. */
  readonly counter: number;
  /** The text that this client loaded or saved last. */
  readonly replaces: string | undefined;
}

/** What a business's website answered. */
export interface SiteReply {
  readonly status: number;
  readonly body: Uint8Array;
}

export interface VaultOptions extends TransportOptions {
  readonly vault: VaultPlace;
  /** Gives a JWT whose one audience is the vault. The client asks before every call, so keep a token until it is about to expire. */
  readonly token: (vault: string) => string | Promise<string>;
  /** The `aud` of the token. Default that of the vault's file. */
  readonly audience?: string;
  /** Default that of the vault's file. */
  readonly subjectClaim?: SubjectClaim;
  /** Default: the client remembers the account only while it lives. */
  readonly store?: VaultStore;
  /** The result of `VaultClient.readAhead`. With it, a new device opens a large vault sooner. */
  readonly readAhead?: ReadAhead;
  /** Reports how far the client is with reading the list of items, whenever it opens, reads ahead or refreshes. It must not throw. */
  readonly listProgress?: (progress: ListProgress) => void;
  /** The keys of the vault's log. Without them, a history is not signed and a receipt is not confirmed. */
  readonly logKeys?: CustodianLogKeys;
  /** Makes the account if the vault has none. Default true. */
  readonly createAccount?: boolean;
  /**
   * Publishes the account's hybrid key, so that others share with the user in a way that a future quantum computer cannot decrypt. With
   * `ifNew`, the client publishes it only for an account that it creates. With true, it also does so whenever it opens an account and finds
   * none, or a foreign one. If publishing fails, the account still opens. Default `ifNew`.
   */
  readonly publishHybridKey?: boolean | "ifNew";
  /** Shares, answers and asks only if the reader has published a hybrid key; else fails with the cause `noHybridKey`. Default false. */
  readonly requireHybridKey?: boolean;
  /**
   * Decides whether to use the classical key of a reader who has had a hybrid share from the user, and whose hybrid key the vault no longer
   * shows. If it returns false, the call fails with the cause `noHybridKey`. It must not change the vault. Default: always false.
   */
  readonly allowDowngrade?: (reader: VaultContact) => boolean | Promise<boolean>;
  /** Believes a vault that shows older data than the store has. Set it only when the user knows that a backup was restored. Default false. */
  readonly discardStore?: boolean;
  /**
   * What an answer tells a business: `platform` if the service keeps the root, and so could sign. Default `user`, unless the root says that
   * a service keeps it.
   */
  readonly holder?: "user" | "platform";
  /** Takes requests from `localhost:PORT`, whose contact file comes over plain http. Only for trials. Default false. */
  readonly allowLocalRequests?: boolean;
  /**
   * Fetches a business's contact file. It must use no cache, and follow no redirect. Default the exported `fetchContactFile`. Call that in a
   * worker of its own if the page's Content-Security-Policy allows only the servers.
   */
  readonly fetchContactFile?: (address: string, signal: AbortSignal) => Promise<SiteReply>;
  /**
   * The tokens of all clients with these options must name the user of the first token.
   * @internal
   */
  readonly login?: { user?: User };
  /** @internal */
  readonly tokenCache?: TokenCache;
  /**
   * A further condition for creating the account. The client asks the vault meanwhile.
   * @internal
   */
  readonly mayCreate?: Promise<boolean>;
}

export interface ReadAheadOptions {
  /**
   * Also fetches the index of the folders. The first `VaultFolders.open` then needs no round trip, and shows the folders as they were when
   * the vault opened. Default false.
   */
  readonly withFolders?: boolean;
}

export interface ListProgress {
  /** `downloading` counts the account's Changes, and `decrypting` counts the versions that are new to this device. */
  readonly stage: "downloading" | "decrypting";
  readonly done: number;
  readonly total: number;
}

export type VaultStage = "encrypting" | "uploading" | "downloading" | "decrypting";

export interface VaultProgress {
  readonly stage: VaultStage;
  /** It may go back after a broken connection. */
  readonly bytes: number;
  readonly total: number;
}

export interface TransferOptions {
  readonly progress?: (progress: VaultProgress) => void;
  readonly signal?: AbortSignal;
}

export interface PutOptions extends TransferOptions {
  /**
   * The new item's id, from `newId`. After a failure, pass the same id again, so that the item is stored only once. Default: a new one.
   * The call then works like `putVersion` with {@link VersionOptions.seen}.
   */
  readonly id?: string;
}

export interface VersionOptions extends TransferOptions {
  /**
   * The newest version that this client has shown the user. If the vault has another one by now, nothing is stored, and the failure is
   * `outdated`. Default: both versions stay, and this one gets the next number.
   *
   * Up to 1 MiB, a version that a failed call of this client has stored does not count as another one. The repeated call returns that
   * version, or stores the next one if the data or the card differs.
   */
  readonly seen?: number;
}

export interface DownloadOptions extends TransferOptions {
  /**
   * Takes the data piece by piece, so that a large file never is in memory. The result's `data` is then empty. The client leaves the stream
   * alone until the whole ciphertext has passed its check. Then it writes, and closes or aborts it.
   * Unless this is a file's stream and `fetch` is the default, used pieces wait for the garbage collector: some 64 MiB in Chromium.
   */
  readonly into?: WritableStream<Uint8Array>;
}
