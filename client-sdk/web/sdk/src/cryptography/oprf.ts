/** The device's side of the oblivious function (protocol.md, section 6). */
import { p256, p256_hasher } from "@noble/curves/nist.js";
import { hkdf } from "@noble/hashes/hkdf.js";
import { bytesOf, labelled, randomBytes, sha256, zero } from "../base/bytes.js";
import { liftX, multiplyX, scalarFrom, WORD } from "./curve.js";

const DST = "custodian/v1 P256_XMD:SHA-256_SSWU_RO_";

export interface OprfInput {
  readonly accountId: Uint8Array;
  readonly recordId: Uint8Array;
  readonly node: string;
  readonly stretched: Uint8Array;
}

/** One question to one node. The node learns nothing of the secret from it. */
export class Blinding {
  readonly #input: Uint8Array;
  readonly #blind: bigint;

  private constructor(
    readonly blinded: Uint8Array,
    input: Uint8Array,
    blind: bigint,
  ) {
    this.#input = input;
    this.#blind = blind;
  }

  static async make({ accountId, recordId, node, stretched }: OprfInput, blind = scalarFrom(randomBytes(48))): Promise<Blinding> {
    const input = labelled("custodian/v1 oprf", accountId, recordId, node, stretched);
    return new Blinding(await multiplyX(p256_hasher.hashToCurve(input, { DST }), blind), input, blind);
  }

  /** The mask of the node's share. Undefined if the node's answer is no point. */
  async mask(evaluated: Uint8Array): Promise<Uint8Array | undefined> {
    const point = liftX(evaluated);
    if (!point) {
      return undefined;
    }
    const unblinded = await multiplyX(point, invert(this.#blind));
    const material = labelled(unblinded, this.#input);
    const mask = hkdf(sha256, material, bytesOf("custodian/v1 mask"), undefined, WORD);
    zero(unblinded, material);
    return mask;
  }

  dispose(): void {
    zero(this.#input);
  }
}

/** Blinds and unblinds a public value. The first use of the curve builds its tables, and takes many times as long as later ones. */
export async function warmUpCurve(): Promise<void> {
  const none = new Uint8Array(WORD);
  const blinding = await Blinding.make({ accountId: none, recordId: none, node: "", stretched: none });
  await blinding.mask(blinding.blinded);
}

/** By Fermat's theorem. The steps of Euclid's algorithm would depend on the value. */
function invert(scalar: bigint): bigint {
  const { Fn } = p256.Point;
  return Fn.pow(scalar, Fn.ORDER - 2n);
}
