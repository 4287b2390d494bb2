/** What apps see of contacts, grants, asks and requests. All of it is plain data, so it can pass between a worker and its page. */
import type { AttributeId, VaultContact, VaultItem } from "../results.js";

/** 22 characters of base64url. */
export type GrantId = string;

/** The version that the user chose. A {@link VaultItem} is one. */
export type ChosenItem = Pick<VaultItem, "id" | "version">;

/** The words of a consent. Owner and reader keep them; the vault cannot read them. */
export interface VaultConsent {
  /** What the reader uses the item for. */
  readonly purpose: string;
  /** The name and address of the reader, who is responsible for this use. */
  readonly controller: string;
  /** The whole text as the owner saw it. */
  readonly text: string;
  /** How long the reader keeps the item. */
  readonly keptUntil?: Date;
  /** Where the reader keeps the item. */
  readonly place?: string;
  /** How the owner can withdraw. Default `in the app`. */
  readonly withdraw?: string;
  /** As in BCP 47. Default `en`. */
  readonly language?: string;
}

/** A grant of the user: one contact may read one version of one item for a time. */
export interface VaultShare {
  readonly id: GrantId;
  readonly attribute: AttributeId;
  readonly version: number;
  readonly reader: VaultContact;
  readonly from: Date;
  /** At this moment, the grant no longer counts. */
  readonly until: Date;
  readonly withdrawn: Date | undefined;
  /** Undefined if the words cannot be read. */
  readonly consent: VaultConsent | undefined;
  /** Undefined if the grant answers no request of a business. */
  readonly question: AnsweredQuestion | undefined;
  /** Whether it is for the reader's hybrid key. A quantum computer could open a version that has any share without it. */
  readonly isHybrid?: boolean;
  /** In `shares.list`: whether the reader cannot read it until the user confirms it. See `isPaused` of the vault. */
  readonly isPaused?: boolean;
  /** The grant as the user's key signed it. */
  readonly signedGrant: string;
}

export interface AnsweredQuestion {
  readonly domain: string;
  readonly reference: string;
  /** In the request, from 0. */
  readonly index: number;
  readonly kind: string;
}

/** Something that a contact shares with the user. Its name is known only after it was read. */
export interface SharedItem {
  readonly id: GrantId;
  readonly owner: VaultContact;
  /** The id of the item in its owner's vault. */
  readonly attribute?: AttributeId;
  readonly version?: number;
  readonly from: Date;
  readonly until: Date;
  readonly isWithdrawn: boolean;
  /** These words bind the user. */
  readonly consent: VaultConsent;
  /** Whether it is for the reader's hybrid key. A quantum computer could open a version that has any share without it. */
  readonly isHybrid?: boolean;
  /** The grant as its owner signed it. */
  readonly signedGrant: string;
}

/** Everything that contacts share with the user. */
export interface ReceivedShares {
  /** The shares that the user's keys open, in force or not. */
  readonly items: SharedItem[];
  /** The contacts with a share in force that is damaged, or for a foreign key. Tell the user. */
  readonly unreadableFrom: VaultContact[];
}

/** A contact asks the user for an item. */
export interface VaultAsk {
  readonly id: string;
  readonly from: VaultContact;
  /** Such as `passport`. */
  readonly kind: string;
  /** The words that the contact proposes. */
  readonly consent: VaultConsent;
  /** By the contact's clock. */
  readonly time: Date;
}

/** A reason to ask the user once more before a request is answered. */
export type RequestWarning =
  /** The user has answered this request before, on any device. */
  | "answeredBefore"
  /** The user knows this business, or this domain, with another key. It may have replaced its keys, or somebody has taken over its site. */
  | "otherKey"
  /** The user has not confirmed this business since a theft. The answer confirms it, under its domain. */
  | "unconfirmedContact";

export interface RequestQuestion {
  /**
   * `name`, `birthdate`, `address`, `email`, `phone_number`, `passport`, `id_card` or `proof_of_address`, which an app translates; or any
   * other text of the business.
   */
  readonly kind: string;
  readonly isOptional: boolean;
}

/** A business's request, checked against its website. Only `domain` says who asks: the business chose all other texts. */
export interface OpenedRequest {
  /** In ASCII. Show all of it, and do not turn `xn--` into other letters. */
  readonly domain: string;
  /** The business's own name for this request. */
  readonly reference: string;
  readonly questions: readonly RequestQuestion[];
  /** The words that the user agrees to with an answer. */
  readonly terms: VaultConsent;
  /** How long the business can read the items, from the answer on. */
  readonly readForMs: number;
  /** From this time of the vault on, an answer is too late. */
  readonly expires: Date;
  readonly warnings: readonly RequestWarning[];
  /** The user's earlier answers to this request, newest first. */
  readonly earlierAnswers: readonly GivenAnswer[];
  /** The request as the business signed it. */
  readonly signedRequest: string;
}

/** The user's answer to a request. */
export interface GivenAnswer {
  readonly domain: string;
  readonly reference: string;
  /** The return code. The user must enter it only at `domain`: whoever sent the link could claim the answer with it. Keep it out of logs. */
  readonly code: string;
  /** The page to open in the user's browser, with the code in it. Undefined if the business named none; then show the code. */
  readonly returnAddress: string | undefined;
  readonly time: Date;
  /** In the order of the questions. */
  readonly shares: readonly VaultShare[];
}
