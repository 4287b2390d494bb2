/** Shamir's secret sharing over GF(2^8), each byte on its own (protocol.md, section 4). */

export interface Share {
  /** 1 to 255. */
  readonly index: number;
  readonly value: Uint8Array;
}

/**
 * The share with this index.
 * @param coefficients Those of degree 1 to t - 1. Each is as long as the secret.
 */
export function shareOf(secret: Uint8Array, coefficients: readonly Uint8Array[], index: number): Uint8Array {
  const share = secret.slice();
  let power = 1;
  for (const coefficient of coefficients) {
    power = multiply(power, index);
    addMultiple(share, coefficient, power);
  }
  return share;
}

/** The value at an index of the polynomial through these shares. At 0, it is the secret. */
export function interpolate(shares: readonly Share[], at: number): Uint8Array {
  const value = new Uint8Array(shares[0]?.value.length ?? 0);
  for (const share of shares) {
    let [above, below] = [1, 1];
    for (const other of shares.filter((other) => other !== share)) {
      above = multiply(above, at ^ other.index);
      below = multiply(below, share.index ^ other.index);
    }
    addMultiple(value, share.value, multiply(above, invert(below)));
  }
  return value;
}

function addMultiple(sum: Uint8Array, term: Uint8Array, factor: number): void {
  term.forEach((byte, at) => (sum[at] = (sum[at] ?? 0) ^ multiply(byte, factor)));
}

/** It has no branch and no table, so its time and memory tell nothing of the bytes. */
function multiply(left: number, right: number): number {
  let product = 0;
  for (let bit = 7; bit >= 0; bit--) {
    product = (product << 1) ^ (0x11b & -(product >> 7)) ^ (left & -((right >> bit) & 1));
  }
  return product;
}

/** x^254, which is x^2 * x^4 * ... * x^128. */
function invert(value: number): number {
  let [inverse, square] = [1, value];
  for (let step = 0; step < 7; step++) {
    square = multiply(square, square);
    inverse = multiply(inverse, square);
  }
  return inverse;
}
