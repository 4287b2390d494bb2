import { create } from "@bufbuild/protobuf";
import { equalBytes, fromHex, randomBytes, sha256, xor, zero } from "../../base/bytes.js";
import { WORD } from "../../cryptography/curve.js";
import { LONGEST_PAYLOAD, openEnvelope, sealEnvelope, sizeOf, zeroPayload } from "../../cryptography/envelope.js";
import { type Header, makeHeader, RECORD_ID_SIZE, type StretchingCost } from "../../cryptography/header.js";
import { RecordKeys } from "../../cryptography/record-keys.js";
import { shareOf } from "../../cryptography/shamir.js";
import {
  FormerOwnerSchema,
  type KdfParameters,
  KdfParametersSchema,
  type SecretPayload,
  SecretPayloadSchema,
  type SheetTerms,
} from "../../generated/custodian/v1/messages_pb.js";
import type { AccountView } from "../account/account-view.js";
import { KeyTooLargeError } from "../errors.js";
import type { EnrollOptions } from "../options.js";
import { throwIfWeak } from "../secrets/advice.js";
import { TypedSecret } from "../secrets/typed-secret.js";
import type { NodeId } from "../set.js";
import type { OpenedRecord } from "./opened-record.js";
import type { Operation, Settings } from "./operation.js";

/** The maximum length of the payload's lists `former_owners` and `same_key`. */
const MOST_FORMER = 8;

/** The bytes that a payload reserves for former owner keys, so that a key that was enrolled is never too large for a later change. */
const ROOM_FOR_OWNERS = MOST_FORMER * (2 + 2 + RECORD_ID_SIZE + 2 + WORD);

/**
 * The payload for a key. A change keeps the fields of the former payload, also those that this version does not know.
 * @throws {KeyTooLargeError}
 */
export function payloadFor(key: Uint8Array, { contentType, label }: EnrollOptions, former?: SecretPayload): SecretPayload {
  const payload = create(SecretPayloadSchema, {
    secret: key,
    contentType: contentType ?? former?.contentType,
    label: label ?? former?.label,
  });
  payload.$unknown = former?.$unknown;
  const excess = sizeOf(payload) + ROOM_FOR_OWNERS - LONGEST_PAYLOAD;
  if (excess > 0) {
    throw new KeyTooLargeError(excess);
  }
  if (!former || !equalBytes(key, former.secret)) {
    throwIfZeros(key, "key");
  }
  return payload;
}

/** Validates and normalises the secret for a new record. It throws for a weak secret, unless `allowWeakSecret` is set. */
export function secretFor(secret: string, { allowWeakSecret }: Settings): TypedSecret {
  if (!allowWeakSecret) {
    throwIfWeak(secret);
  }
  return new TypedSecret(secret);
}

/** Refuses a new key of only zeros. It is a buffer that was wiped or never filled, so the user's real key would not be kept. */
export function throwIfZeros(key: Uint8Array, name: string): void {
  if (equalBytes(key, new Uint8Array(key.length))) {
    throw new RangeError(`${name} should not have only zeros; copy a key before you dispose the object that gave it`);
  }
}

/**
 * Adds to the payload what a later recovery needs to finish this change: the owner keys of former records that nodes may still hold, and
 * the ids of former records that hold the same key.
 */
export function withFormerRecords(payload: SecretPayload, former: OpenedRecord, view: AccountView): SecretPayload {
  // If any node's records are unknown, assume that all former records still exist. Even a node that is listed as closed may come back.
  const isUnsure = view.silent.length + view.strays.length + view.set.gone.length > 0;
  const isShown = (test: (header: Header) => boolean): boolean => isUnsure || view.records.some(({ header }) => test(header));
  const formerOwners = former.owners
    .filter(({ key }) => isShown((header) => key.owns(header)))
    .slice(0, MOST_FORMER)
    .map(({ recordId, key }) => create(FormerOwnerSchema, { recordId, ownerPrivateKey: key.privateKey }));
  const sameKey = (equalBytes(payload.secret, former.payload.secret) ? [former.header.id, ...former.sameKey] : [])
    .filter((id) => isShown((header) => header.id === id))
    .slice(0, MOST_FORMER)
    .map((id) => fromHex(id));
  const whole = { ...payload, formerOwners, sameKey };
  return sizeOf(whole) <= LONGEST_PAYLOAD ? whole : { ...whole, sameKey: [] };
}

/** The additional inputs for a record that is a recovery sheet. */
export interface SheetPlan {
  readonly terms: SheetTerms;
  recoveryKeyFor(recordId: Uint8Array): Uint8Array;
  /** The salt for Argon2id. If this returns undefined, the record gets a random salt. */
  saltFor(recordId: Uint8Array): Uint8Array | undefined;
}

/** A record that no node has yet. */
export class NewRecord {
  private constructor(
    readonly header: Header,
    readonly envelope: Uint8Array,
    readonly keys: RecordKeys,
    private readonly shares: ReadonlyMap<NodeId, Uint8Array>,
  ) {}

  /** Generates a record. If it replaces `former`, its Argon2id cost is at least as high, and its limit of attempts at most as high. */
  static async make(
    operation: Operation,
    generation: bigint,
    payload: SecretPayload,
    { former, sheet }: { former?: Header; sheet?: SheetPlan },
  ): Promise<NewRecord> {
    const { set, settings, accountId } = operation;
    const place = { accountId, recordId: randomBytes(RECORD_ID_SIZE), generation };
    const participants = set.participants.map(({ id }, at) => ({ nodeId: id, index: at + 1 }));
    const recoveryKey = sheet?.recoveryKeyFor(place.recordId) ?? randomBytes(WORD);
    const coefficients = Array.from({ length: set.threshold - 1 }, () => randomBytes(WORD));
    const shares = new Map(participants.map(({ nodeId, index }) => [nodeId, shareOf(recoveryKey, coefficients, index)]));
    const keys = new RecordKeys(recoveryKey, place.recordId);
    zero(recoveryKey, ...coefficients);

    const envelope = await sealEnvelope(keys.envelopeKey, place, payload);
    const reopened = await openEnvelope(keys.envelopeKey, place, envelope);
    if (!reopened || !equalBytes(reopened.secret, payload.secret)) {
      throw new Error("the new envelope does not open");
    }
    zeroPayload(reopened);
    const header = makeHeader({
      version: 1,
      setId: set.id,
      ...place,
      createdUnixMs: BigInt(Date.now()),
      threshold: set.threshold,
      participants,
      kdf: kdfFor(settings.stretching, former?.kdf, sheet?.saltFor(place.recordId)),
      commitment: keys.commitment,
      ownerPublicKey: keys.owner.publicKey,
      maxAttempts: Math.min(settings.maxAttempts, former?.maxAttempts ?? Infinity),
      envelopeDigest: sha256(envelope),
      confirmPublicKey: keys.confirm.publicKey,
      sheet: sheet?.terms,
    });
    return new NewRecord(header, envelope, keys, shares);
  }

  maskedShare(node: NodeId, mask: Uint8Array): Uint8Array {
    const share = this.shares.get(node);
    if (!share) {
      throw new Error(`${node} is no participant`);
    }
    return xor(share, mask);
  }

  dispose(): void {
    zero(...this.shares.values());
    this.keys.dispose();
  }
}

function kdfFor(wanted: StretchingCost, former = wanted, salt: Uint8Array = randomBytes(16)): KdfParameters {
  const { memoryKib, iterations, parallelism } =
    former.memoryKib * former.iterations > wanted.memoryKib * wanted.iterations ? former : wanted;
  return create(KdfParametersSchema, { salt, memoryKib, iterations, parallelism });
}
