import type { DescMessage, DescMethodStreaming, DescMethodUnary, MessageInitShape, MessageShape } from "@bufbuild/protobuf";
import { type Reply, Server, type Sending } from "../../transport/server.js";
import { type CheckedToken, checkToken, noToken, type User } from "../../transport/token.js";
import { errorOf } from "../errors.js";
import { type Account, moment } from "../formats/forms.js";
import type { VaultOptions } from "../options.js";

type Extras = Omit<Sending, "token">;

/** A smaller difference between the clocks may come from a slow connection. */
const TOLERANCE_MS = 5 * 60 * 1000;

/** Calls a vault as one user. Each method throws a `VaultError`, or the reason of an abort. */
export class Calls {
  readonly #server: Server;
  #user: User | undefined;
  #aheadMs = 0;

  /** @param explain Makes the error for a call that failed. */
  constructor(
    readonly options: VaultOptions,
    private readonly explain = errorOf,
  ) {
    this.#server = new Server(options.vault.address, options);
  }

  /** The time by which the vault begins and ends grants and resets, in Unix ms. A device's own clock can be days off. */
  get now(): number {
    return Date.now() + this.#aheadMs;
  }

  /** @param vaultMs The time in an answer that has just arrived; 0 if the vault does not say. */
  setClock(vaultMs: bigint): void {
    const ahead = vaultMs > 0n ? moment(Number(vaultMs)).getTime() - Date.now() : 0;
    this.#aheadMs = Math.abs(ahead) > TOLERANCE_MS ? ahead : 0;
  }

  async account(): Promise<Account> {
    const { issuer, subject } = await this.#token();
    return { vault: this.options.vault.id, iss: issuer, sub: subject };
  }

  async unary<I extends DescMessage, O extends DescMessage>(
    method: DescMethodUnary<I, O>,
    request: MessageInitShape<I>,
    extras: Extras = {},
  ): Promise<MessageShape<O>> {
    return this.#persist((sending) => this.#server.unary(method, { vaultId: this.options.vault.id, ...request }, sending), extras);
  }

  /** @param read It begins again if the connection breaks. */
  async stream<I extends DescMessage, O extends DescMessage, T>(
    method: DescMethodStreaming<I, O>,
    request: () => MessageInitShape<I>,
    read: (messages: AsyncIterable<MessageShape<O>>) => Promise<T>,
    extras: Extras = {},
  ): Promise<T> {
    return this.#persist((sending) => read(this.#server.stream(method, { vaultId: this.options.vault.id, ...request() }, sending)), extras);
  }

  async #persist<T>(exchange: (sending: Sending) => Promise<T>, extras: Extras): Promise<T> {
    const { tokenCache, token: ask, vault } = this.options;
    let token = "";
    const send = (): Promise<Reply<T>> =>
      this.#server.persist(async () => {
        token = (await this.#token()).text;
        return exchange({ ...extras, token });
      }, extras.signal);
    let reply = await send();
    if ("failure" in reply && tokenCache?.dropIfRejected(ask, vault.id, token, reply.failure)) {
      const next = await this.#token().catch(() => undefined);
      reply = next && next.text !== token ? await send() : reply;
    }
    if ("failure" in reply) {
      extras.signal?.throwIfAborted();
      throw this.explain(reply.failure);
    }
    return reply.answer;
  }

  async #token(): Promise<CheckedToken> {
    const { vault, token, audience = vault.audience, subjectClaim = vault.subjectClaim, login = {}, tokenCache } = this.options;
    try {
      const given = await (tokenCache?.get(token, vault.id) ?? token(vault.id));
      const checked = checkToken(given, audience, subjectClaim, this.#user ?? login.user);
      login.user ??= { issuer: checked.issuer, subject: checked.subject };
      this.#user ??= checked;
      return checked;
    } catch (cause) {
      throw errorOf(noToken(cause));
    }
  }
}
