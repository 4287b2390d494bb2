import type { StretchingCost } from "../cryptography/header.js";
import type { CustodianLogKeys } from "../log/log-keys.js";
import type { TransportOptions } from "../transport/server.js";
import type { SubjectClaim } from "../transport/token.js";
import type { AttemptStore } from "./attempt-store.js";
import type { CustodyProgress, RecordId } from "./results.js";
import type { Argon2id } from "./secrets/foreign-argon2id.js";
import type { NodeId } from "./set.js";

export interface CustodianClientOptions extends TransportOptions {
  /**
   * Gives the token for one node: a JWT whose one audience is that node. The client asks before every call, so keep a token until it is
   * about to expire. All tokens must name the same user. If the function throws, the client goes on without that node.
   */
  readonly token: (node: NodeId) => string | Promise<string>;
  /** The `aud` of a node's token. It must differ from node to node. Default the node's name. */
  readonly audience?: (node: NodeId) => string;
  /**
   * The token's claim that identifies the user. The account's id depends on it, so never change it after users have enrolled. Default
   * `sub`.
   */
  readonly subjectClaim?: SubjectClaim;
  /**
   * The Argon2id cost for a new record's secret. A change keeps the former record's cost if that is higher. Default 64 MiB, 3 iterations, 4
   * lanes.
   */
  readonly stretching?: StretchingCost;
  /**
   * The app's own Argon2id. The SDK checks it with a test vector before passing it a secret. Default: the platform's, or else WebAssembly.
   */
  readonly argon2id?: Argon2id;
  /** How many wrong secrets in a row lock a new record, 1 to 100. A change keeps the former record's limit if that is lower. Default 10. */
  readonly maxAttempts?: number;
  /** Accepts a new secret that {@link throwIfWeak} refuses. Default false. */
  readonly allowWeakSecret?: boolean;
  /**
   * Lets an enrolment or a change succeed with only ceil((n+t)/2) nodes, such as 4 of 5. A later renewal gives the other nodes their key
   * shares. A deletion still needs every node. Default false; in a `CustodianAccount`, true.
   */
  readonly allowPartial?: boolean;
  /** Remembers this device's attempts, so that yesterday's typo is not reported as somebody's guess. Default: in memory. */
  readonly attemptStore?: AttemptStore;
  /** The keys of the nodes' logs. Without them, `history` checks no signature, and a node can leave events out. */
  readonly logKeys?: CustodianLogKeys;
  /** How long a description waits for slow nodes when enough others have answered. Default 500 ms. */
  readonly slowNodeGraceMs?: number;
  /** How long a recovery waits for more nodes if enough have answered, and their answers do not give the key. Default 5 s. */
  readonly patienceMs?: number;
  /**
   * How long a recovery keeps resending a try that too few nodes have answered, if some node may have charged it. An outage that ends in
   * this time then costs no attempt, but a failure takes longer. Default 1 minute.
   */
  readonly outageTimeoutMs?: number;
}

export interface CallOptions {
  readonly progress?: (progress: CustodyProgress) => void;
  /** Aborts the operation, unless that would waste an attempt or leave a change half made. */
  readonly signal?: AbortSignal;
}

export interface RecoverOptions extends CallOptions {
  /**
   * Says whether a key is the one that the app needs, for example whether it opens the vault. After false, the secret is tried at the
   * next record. The function gets a copy, which is zeroed afterwards.
   */
  readonly accept?: (key: Uint8Array) => boolean | Promise<boolean>;
  /**
   * Skips {@link accept} if the user has only one record. The nodes' attempt counters are then reset sooner, because that step waits for
   * `accept`.
   * @internal
   */
  readonly acceptsOnlyRecord?: boolean;
  /** Tries only this record, such as a leftover. */
  readonly record?: RecordId;
  /**
   * After a key that `accept` refused, also tries an older record that has half of its attempts left or fewer. If that record has
   * another secret, each try brings it nearer to being locked. So set this only when the user asks. Default false.
   */
  readonly tryOlderRecords?: boolean;
}

export interface EnrollOptions extends CallOptions {
  /** The media type of the key. A change keeps the former one by default. */
  readonly contentType?: string;
  /** A name for the key. A change keeps the former one by default. */
  readonly label?: string;
}

export interface RemoveOptions extends CallOptions {
  /** Leftover records whose keys nobody needs any more, such as the other record of a change of the root. They are destroyed. */
  readonly giveUp?: readonly RecordId[];
}

export interface ReplaceOptions extends EnrollOptions, RemoveOptions {
  /**
   * Keeps the replaced record while the app moves its data to the new key. Afterwards, destroy that record with `retire`. Default false.
   */
  readonly keepFormerRecord?: boolean;
}
