import type { NodeOutcome } from "../transport/outcome.js";

/** What to do with the user's addresses. Each text may be as the person typed it. */
export interface AddressChange {
  readonly add?: readonly string[];
  /** A removed address is told so, and gets notices for 30 more days. */
  readonly remove?: readonly string[];
  /** Removes every address that is not in `add`, such as a thief's. Default false. */
  readonly removeOthers?: boolean;
  /** The language of the mails to new addresses, such as `de`. An address keeps its first language. Default `en`. */
  readonly language?: string;
}

/** An address that gets a server's notices. */
export interface NoticeAddress {
  readonly address: string;
  readonly language: string;
  readonly isRemoved: boolean;
  /** When it stops getting notices. A present address has an end while the user has nothing at the server. */
  readonly ends: Date | undefined;
}

export type ServerRole = "custodian" | "service" | "vault";

/** Why a server did not answer, or did not take a change. */
export type NoticeProblem =
  /** It was not reached, or is busy. */
  | "unreachable"
  /** It refused the call, or the app gave no token for it. The outcome says why. */
  | "refused"
  /** Its answer breaks the protocol, or it does not know the call. */
  | "faulty"
  /** The change would leave more than two present addresses there. */
  | "twoAddresses"
  /** Four addresses get notices there, with the removed ones. One of those must end first. */
  | "fourAddresses"
  /** Too many accounts have added this address today, or the server has sent its test mail within a day. */
  | "delayed";

/** Whether one server will tell the user. If a change failed there, the fields have what the server said before it. */
export interface ServerNotices {
  /** The `node_id` or `vault_id`. */
  readonly name: string;
  readonly role: ServerRole;
  readonly sendsMail: boolean;
  /** Whether it tells the app's own server. */
  readonly hasWebhook: boolean;
  /** Oldest first. Anybody with the user's login can have added them. */
  readonly addresses: readonly NoticeAddress[];
  readonly problem: NoticeProblem | undefined;
  /** How its last call ended. */
  readonly outcome: NodeOutcome;
}

export interface NoticeOverview {
  /** The custodians, the service's nodes, and the vault. A retired node is here only if it answers, and holds something of the user's. */
  readonly servers: readonly ServerNotices[];
  /** Those with a problem. */
  readonly failed: readonly ServerNotices[];
}

/** A question for the user: shall these custodians get these addresses? */
export interface AddressQuestion {
  /** Those that the other servers agree on. If there are none, let the user type one. */
  readonly addresses: readonly string[];
  /** The custodians that send mail, and have no address. */
  readonly nodes: readonly string[];
}
