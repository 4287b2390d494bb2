import * as v from "valibot";
import { FieldError, read, readFile, textThat, wholeNumber } from "../base/json.js";
import { isName, NAME_RULE } from "../base/text.js";
import { MOST_PARTICIPANTS } from "../cryptography/header.js";
import { addressFields, type TrustOptions } from "../transport/address.js";

export type NodeId = string;

export interface CustodianNode {
  readonly id: NodeId;
  readonly region: string;
  readonly operator: string;
  /** Such as `https://node.example:8443`. */
  readonly address: string;
  /** A retired node takes no new records, and still answers for old ones. */
  readonly retired: boolean;
}

const Name = textThat(isName, NAME_RULE);
const Words = textThat((text) => text.trim() !== "", "a text that is not empty");
const Flag = v.optional(v.boolean(), false);

/** The nodes that keep a user's key, and how many of them give it back. */
export class CustodianSet {
  /** @internal */
  constructor(
    readonly id: string,
    /** How many nodes a new record needs. */
    readonly threshold: number,
    /** The lowest threshold that new records ever had. */
    readonly minThreshold: number,
    /** The nodes that a client asks: present and retired ones. */
    readonly nodes: readonly CustodianNode[],
    /** The nodes that have closed for good. Old records name them, and no client asks them. */
    readonly gone: readonly CustodianNode[] = [],
  ) {}

  /** The nodes that take new records. */
  get participants(): CustodianNode[] {
    return this.nodes.filter((node) => !node.retired);
  }

  /** `unknown`: the set file is too old, or somebody has dropped the name. */
  standingOf(node: NodeId): "present" | "retired" | "gone" | "unknown" {
    const asked = this.nodes.find(({ id }) => id === node);
    if (asked) {
      return asked.retired ? "retired" : "present";
    }
    return this.gone.some(({ id }) => id === node) ? "gone" : "unknown";
  }

  /**
   * The same nodes, for the accounts under another name.
   * @internal
   */
  named(id: string): CustodianSet {
    return new CustodianSet(id, this.threshold, this.minThreshold, this.nodes, this.gone);
  }

  /**
   * Reads a set file. Ship it with the app: whoever can change it can take the keys that users enrol.
   * @param file The file's text, or its parsed JSON.
   * @throws {FieldError} It names the first field that is wrong.
   */
  static parse(file: string | object, options: TrustOptions = {}): CustodianSet {
    const node = v.strictObject({ node_id: Name, region: Words, operator: Words, retired: Flag, ...addressFields(options) });
    const numbers = { threshold: wholeNumber(), min_threshold: v.optional(wholeNumber()) };
    const flags = { allow_shared_regions: Flag, allow_dominant_operator: Flag };
    const fields = readFile(
      v.strictObject({ $schema: v.optional(v.string()), set_id: Name, ...numbers, ...flags, nodes: v.array(node) }),
      file,
    );
    const nodes = fields.nodes.map(({ node_id: id, region, operator, address, retired }) => ({ id, region, operator, address, retired }));
    const asked = nodes.filter((one) => !isGone(one));
    const set = new CustodianSet(fields.set_id, fields.threshold, fields.min_threshold ?? fields.threshold, asked, nodes.filter(isGone));

    checkNumbers(set);
    refuseRepeated(nodes, "node_id", ({ id }) => id);
    refuseRepeated(nodes, "address", ({ address }) => address);
    if (!fields.allow_shared_regions) {
      refuseRepeated(nodes, "region", ({ region, retired }) => (retired ? undefined : region));
    }
    if (!fields.allow_dominant_operator && hasDominantOperator(set)) {
      throw new FieldError("nodes", `run by operators with fewer than ${set.threshold} nodes each`);
    }
    return set;
  }
}

/** A gone node is written as a retired one with an address under `.invalid`, because released versions refuse new fields. */
function isGone({ retired, address }: CustodianNode): boolean {
  return retired && new URL(address).hostname.endsWith(".invalid");
}

function checkNumbers({ participants: { length }, threshold, minThreshold }: CustodianSet): void {
  if (length < 1 || length > MOST_PARTICIPANTS) {
    throw new FieldError("nodes", `1 to ${MOST_PARTICIPANTS} nodes that are not retired`);
  }
  // A threshold is a majority, so that two halves of a set never hold different records.
  read(wholeNumber(Math.floor(length / 2) + 1, length), threshold, "threshold");
  read(wholeNumber(1, threshold), minThreshold, "min_threshold");
}

function refuseRepeated(nodes: readonly CustodianNode[], field: string, valueOf: (node: CustodianNode) => string | undefined): void {
  const values = nodes.map(valueOf);
  values.forEach((value, index) => {
    if (value !== undefined && values.indexOf(value) < index) {
      throw new FieldError(`nodes[${index}].${field}`, `another than that of nodes[${values.indexOf(value)}]`);
    }
  });
}

function hasDominantOperator({ nodes, participants, threshold }: CustodianSet): boolean {
  return (
    nodes.length > 1 && participants.some(({ operator }) => participants.filter((node) => node.operator === operator).length >= threshold)
  );
}
