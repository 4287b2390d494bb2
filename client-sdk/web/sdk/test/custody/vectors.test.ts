import { fromBinary } from "@bufbuild/protobuf";
import { describe, expect, test } from "vitest";
import { fromHex, toHex, xor } from "../../src/base/bytes.js";
import { FieldError } from "../../src/base/json.js";
import { liftX } from "../../src/cryptography/curve.js";
import { openEnvelope, sealEnvelope } from "../../src/cryptography/envelope.js";
import { accountIdOf, makeHeader, parseHeader } from "../../src/cryptography/header.js";
import { Blinding } from "../../src/cryptography/oprf.js";
import { RecordKeys } from "../../src/cryptography/record-keys.js";
import { interpolate, shareOf } from "../../src/cryptography/shamir.js";
import { isSigned, messageOf, type Statement } from "../../src/cryptography/signatures.js";
import { TypedSecret } from "../../src/custody/secrets/typed-secret.js";
import { SecretPayloadSchema } from "../../src/generated/custodian/v1/messages_pb.js";
import { Draws } from "../harness/draws.js";
import { readJson } from "../harness/repository.js";

const vectors = readJson("docs/spec/vectors/protocol-v1.json");

test.each<string>(vectors.lift_x_invalid)("LiftX_NoCoordinateOfAPoint_IsRejected: %s", (x) => {
  expect(liftX(fromHex(x))).toBeUndefined();
});

describe.each<any>(vectors.cases)("$name", (vector) => {
  const header = parseHeader(fromHex(vector.header));
  const keys = RecordKeys.of(header, fromHex(vector.recovery_key))!;

  test("Stretch_Secret_GivesTheVector", async () => {
    expect(toHex(await new TypedSecret(vector.user_secret).stretchedFor(header))).toBe(vector.stretched);
  });

  test("Derive_RecoveryKey_GivesTheVector", () => {
    expect(toHex(accountIdOf(vector.set_id, vector))).toBe(vector.account_id);
    expect(toHex(makeHeader(header).hash)).toBe(vector.header_hash);
    expect([keys.envelopeKey, keys.owner.privateKey, keys.confirm.privateKey].map((key) => toHex(key))).toEqual([
      vector.envelope_key,
      vector.owner_private_key,
      vector.confirm_private_key,
    ]);
  });

  test("Envelope_SealedAndOpened_GivesTheVector", async () => {
    const payload = fromBinary(SecretPayloadSchema, fromHex(vector.payload));
    const envelope = await sealEnvelope(keys.envelopeKey, header, payload, fromHex(vector.nonce));

    expect(toHex(envelope)).toBe(vector.envelope);
    expect(toHex((await openEnvelope(keys.envelopeKey, header, envelope))!.secret)).toBe(vector.private_key);
    expect(await openEnvelope(keys.envelopeKey, { ...header, generation: header.generation + 1n }, envelope)).toBeUndefined();
  });

  test("Share_EachNode_GivesTheVector", async () => {
    // The vector lists all coefficients of the first byte first.
    const degree = header.threshold - 1;
    const coefficients = Array.from({ length: degree }, (_, power) =>
      fromHex(vector.shamir_coefficients).filter((_, at) => at % degree === power),
    );
    for (const { node_id: node, index, blind, blinded, evaluated, masked_share } of vector.participants) {
      const blinding = await Blinding.make({ ...header, node, stretched: fromHex(vector.stretched) }, BigInt(`0x${blind}`));
      const share = shareOf(fromHex(vector.recovery_key), coefficients, index);

      expect(toHex(blinding.blinded)).toBe(blinded);
      expect(toHex(xor(share, (await blinding.mask(fromHex(evaluated)))!))).toBe(masked_share);
    }
    const shares = vector.participants.slice(-header.threshold).map(({ index, share }: any) => ({ index, value: fromHex(share) }));
    expect(toHex(interpolate(shares, 0))).toBe(vector.recovery_key);
  });

  test("Verify_SignaturesOfTheVector_CountForTheirNodeAlone", () => {
    for (const at of vector.participants) {
      const deposit: Statement = { purpose: "deposit", node: at.node_id, header, maskedShare: fromHex(at.masked_share) };
      const confirm: Statement = {
        purpose: "confirm",
        node: at.node_id,
        header,
        attemptId: fromHex(at.attempt_id),
        sequence: BigInt(at.sequence),
      };

      expect([toHex(messageOf(deposit)), toHex(messageOf(confirm))]).toEqual([at.deposit_message, at.confirm_message]);
      expect(isSigned(deposit, fromHex(at.deposit_signature), header.ownerPublicKey)).toBe(true);
      expect(isSigned(confirm, fromHex(at.confirm_signature), header.confirmPublicKey)).toBe(true);
      expect(isSigned({ ...deposit, node: "other" }, fromHex(at.deposit_signature), header.ownerPublicKey)).toBe(false);
    }
  });
});

test("ParseHeader_Mutants_AreRefusedOrHaveOneEncoding", () => {
  const draws = new Draws("header");
  const ends = { read: 0, refused: 0 };
  for (let round = 0; round < 300; round++) {
    const mutant = draws.mutate(fromHex(vectors.cases[0].header));
    let header;
    try {
      header = parseHeader(mutant);
    } catch (thrown) {
      expect(thrown).toBeInstanceOf(FieldError);
      ends.refused++;
      continue;
    }
    expect(makeHeader(header).bytes).toEqual(mutant);
    ends.read++;
  }
  expect(Math.min(ends.read, ends.refused)).toBeGreaterThan(0);
});
