/** 22 characters of base64url. */
export type AttributeId = string;

/** The owner's description of an item. The vault cannot read it. Each text has at most 1000 characters. Only `name` must not be empty. */
export interface VaultCard {
  /** Such as `Passport`. */
  readonly name: string;
  /** The content's media type. Default that of the data, or `application/octet-stream`. */
  readonly type?: string;
  /**
   * The name of the file that it came from. A reader sees it too. So unless `name` contains it, only its ending is stored, behind `name`.
   */
  readonly file?: string;
}

/** One version of an item. */
export interface VaultItem {
  readonly id: AttributeId;
  /** From 1. */
  readonly version: number;
  /** If the card cannot be read, its name is empty. The content can still be read and removed. */
  readonly card: VaultCard & { readonly type: string };
  /** In bytes. */
  readonly size: number;
  readonly changed: Date;
}

/** What became of one item of `putBatch`. */
export interface PutOutcome {
  /** After an error with `mayHaveChanged`, refresh and look for this id. */
  readonly id: AttributeId;
  /** Undefined if it has failed. */
  readonly item?: VaultItem;
  /** What `put` would have thrown. */
  readonly error?: unknown;
}

/** What a waiting upload means for the account. After `superseded` and `removed`, it would undo something that the user did later. */
export type UploadState = "newAttribute" | "nextVersion" | "superseded" | "removed";

/** A content whose upload broke off. It is encrypted on this device, and not in the vault. */
export interface WaitingUpload extends Pick<VaultItem, "card" | "size" | "changed"> {
  readonly id: string;
  readonly attribute: AttributeId;
  /** The SHA-256 of the ciphertext, in base64url. */
  readonly content: string;
  readonly state: UploadState;
  /** Whether it is superseded or removed. Then ask the user before you resume it. */
  readonly isOutdated: boolean;
}

/** An account's room, in bytes. */
export interface VaultQuota {
  readonly used: number;
  readonly limit: number;
  /** The part of `used` that old versions take. */
  readonly oldVersions: number;
}

/** What the vault says of an account to somebody who has only the login. */
export interface VaultDescription {
  readonly hasAccount: boolean;
  readonly isRootChanging: boolean;
  /** When a reset sets the account aside, or has done so. */
  readonly resetTime: Date | undefined;
}

/** A person or business that the user knows. */
export interface VaultContact {
  /** The user's name for them. Empty if they are no contact any more. */
  readonly name: string;
  readonly issuer: string;
  readonly subject: string;
}

/** What a device knew, and a restored vault lacks. */
export interface VaultLoss {
  /** The versions, in the order of their names. */
  readonly items: readonly VaultItem[];
  readonly contacts: readonly VaultContact[];
}
