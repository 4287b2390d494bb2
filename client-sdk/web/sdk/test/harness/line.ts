import { type DescMessage, fromBinary, toBinary } from "@bufbuild/protobuf";
import { concat, u32, u8, unshared } from "../../src/base/bytes.js";
import { Custody } from "../../src/generated/custodian/v1/custody_pb.js";
import { Vault } from "../../src/generated/custodian/vault/v1/vault_pb.js";
import { realm } from "./user.js";

/** One sending of a call. */
export interface Call {
  readonly node: string;
  /** Such as `Evaluate`. */
  readonly method: string;
}

export const VAULT = realm.vault.vault_id;

type Rule = (call: Call, send: () => Promise<Response>) => Promise<Response>;

/** The network between a device and the real servers. A test cuts it, holds it, or makes a server lie on it. Pass `fetch` to the client. */
export class Line {
  /** The calls that reached a node. */
  readonly calls: Call[] = [];
  #rules: { matches: (call: Call) => boolean; rule: Rule }[] = [];

  readonly fetch: typeof fetch = (url, request) => {
    const address = new URL(String(url));
    const call = {
      node: realm.set.nodes.find((node) => node.address === address.origin)?.node_id ?? VAULT,
      method: address.pathname.split("/")[2]!,
    };
    const send = () => {
      this.calls.push(call);
      return fetch(url, request);
    };
    return this.#rules.find(({ matches }) => matches(call))?.rule(call, send) ?? send();
  };

  /** @param method Undefined for every method. */
  on(nodes: readonly string[], method: string | undefined, rule: Rule): this {
    this.#rules.push({ matches: (call) => nodes.includes(call.node) && (method ?? call.method) === call.method, rule });
    return this;
  }

  cut(nodes: readonly string[], method?: string): this {
    return this.on(nodes, method, () => Promise.reject(new TypeError("the line is cut")));
  }

  /** The calls wait until the returned function is called. */
  hold(nodes: readonly string[], method?: string): () => void {
    let release!: () => void;
    const released = new Promise<void>((resolve) => (release = resolve));
    this.on(nodes, method, (_, send) => released.then(send));
    return release;
  }

  /** The servers change their true answers. */
  lie(nodes: readonly string[], method: string, change: (answer: any) => unknown): this {
    return this.lieInStream(nodes, method, (messages) => messages.forEach((message) => change(message)));
  }

  /** The same with all messages of an answer. The function changes the list in place. */
  lieInStream(nodes: readonly string[], method: string, change: (messages: any[]) => unknown): this {
    return this.on(nodes, method, async ({ node }, send) => {
      const schema: DescMessage = (node === VAULT ? Vault : Custody).methods.find(({ name }) => name === method)!.output;
      const response = await send();
      let rest = new Uint8Array(await response.arrayBuffer());
      const messages: any[] = [];
      // The last frame has the status, and another first byte.
      while (rest[0] === 0) {
        const end = 5 + new DataView(rest.buffer, rest.byteOffset).getUint32(1);
        messages.push(fromBinary(schema, rest.slice(5, end)));
        rest = rest.subarray(end);
      }
      await change(messages);
      const frames = messages.map((message) => toBinary(schema, message)).flatMap((bytes) => [u8(0), u32(bytes.length), bytes]);
      return new Response(unshared(concat(...frames, rest)), response);
    });
  }

  repair(): void {
    this.#rules = [];
  }

  sent(method: string): string[] {
    return this.calls
      .filter((call) => call.method === method)
      .map(({ node }) => node)
      .sort();
  }
}
