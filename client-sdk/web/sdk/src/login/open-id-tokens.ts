import { decodeJwt } from "jose/jwt/decode";
import { toBase64Url } from "../base/base64.js";
import { randomBytes } from "../base/bytes.js";
import type { SubjectClaim } from "../transport/token.js";
import { LoginError } from "./errors.js";
import type { CustodianLogin } from "./login-file.js";
import { drawLoginKey, type Scope, signToken } from "./login-key.js";
import { defaultStore, type FinishedLogin, type LoginStore, type OpenIdUser } from "./login-store.js";
import { Provider } from "./provider.js";

export interface OpenIdOptions {
  /** The page to which the provider sends the user back. The provider must know it. */
  readonly redirectUri: string;
  /** Default IndexedDB in a browser, and the memory in Node. */
  readonly store?: LoginStore;
  /** Default the global `fetch`. */
  readonly fetch?: typeof fetch;
  /** Makes tokens only for this user. If another tab logs in somebody else, the login counts as `ended`. Default any user. */
  readonly onlyFor?: Pick<OpenIdUser, "issuer" | "subject">;
}

/** The options that give a client its tokens. */
export interface TokenOptions<Audience> {
  readonly token: (server: string) => Promise<string>;
  readonly subjectClaim: SubjectClaim;
  readonly audience: Audience;
}

const MOST_BEGUN = 8;

/** A token is valid from this long before it is made until this long after. So the device's clock may be off by almost as much. */
const REACH_S = 300;

/** Entra ID sets `iat` this far into the past. */
const LONGEST_BACKDATING_S = 300;

/** A server remembers a token that it has checked. So the device keeps each for a while. */
const KEPT_MS = 30_000;

/**
 * Logs a user in at an OpenID provider, and makes the tokens for all nodes and the vault from that one login.
 *
 * ```ts
 * const tokens = new OpenIdTokens(CustodianLogin.parse(loginFile), { redirectUri: location.origin });
 * if (tokens.isAnswer(location.href)) await tokens.finishLogIn(location.href);
 * if (await tokens.isAboutToEnd()) location.assign(await tokens.beginLogIn());
 * const client = new CustodianClient(set, tokens.forNodes());
 * ```
 *
 * This class does not prolong a login. Ask {@link isAboutToEnd} before the user types a secret.
 */
export class OpenIdTokens {
  readonly #provider: Provider;
  readonly #store: LoginStore;
  readonly #onlyFor: OpenIdOptions["onlyFor"];
  readonly #kept = new Map<string, { state: string; made: number; token: Promise<string> }>();

  constructor(
    private readonly login: CustodianLogin,
    { redirectUri, store, fetch, onlyFor }: OpenIdOptions,
  ) {
    this.#onlyFor = onlyFor;
    this.#provider = new Provider(login, redirectUri, fetch);
    // A saved login has its user's name, and that changes with `continues`.
    const former = login.continues ? ` ${login.continues.issuer} ${login.continues.subjectClaim}` : "";
    this.#store = store ?? defaultStore(`${login.issuer} ${login.clientId}${former}`);
  }

  /**
   * The address to send the browser to. The present login goes on meanwhile.
   * @param options With `reauthenticate`, the provider checks the user again, even if they have a session there. Use it before `lockOut`,
   * and when a server says that a young login has ended.
   * @throws {LoginError}
   */
  async beginLogIn({ reauthenticate = false }: { readonly reauthenticate?: boolean } = {}): Promise<URL> {
    const begun = { state: toBase64Url(randomBytes(32)), verifier: toBase64Url(randomBytes(32)), key: await drawLoginKey() };
    const address = await this.#provider.addressFor(begun, reauthenticate || (await this.#store.load())?.isLoggedOut);
    await this.#store.update((saved) => ({ ...saved, begun: [...(saved?.begun ?? []), begun].slice(-MOST_BEGUN) }));
    return address;
  }

  /** Whether a provider has sent the browser to this address. */
  isAnswer(address: string | URL): boolean {
    const { searchParams } = new URL(address);
    return searchParams.has("state") && (searchParams.has("code") || searchParams.has("error"));
  }

  /**
   * Takes the provider's answer. After a reload, it may be called again with the same address. The user may be another one than before.
   * @throws {LoginError}
   */
  async finishLogIn(address: string | URL): Promise<OpenIdUser> {
    const answer = new URL(address);
    const saved = await this.#store.load();
    const isMeant = ({ state }: { state: string }): boolean => state === answer.searchParams.get("state");
    if (saved?.present && isMeant(saved.present)) {
      return saved.present.user;
    }
    const begun = saved?.begun.find(isMeant);
    if (!begun) {
      throw new LoginError("unexpected", "this browser has not begun that login; log in again");
    }
    const since = Date.now();
    const present = { state: begun.state, key: begun.key, since, ...(await this.#provider.redeem(answer, begun)) };
    await this.#store.update((now) => ({ present, begun: now?.begun.filter((other) => !isMeant(other)) ?? [] }));
    return present.user;
  }

  /** The user who logged in last, also if the login has ended. */
  async user(): Promise<OpenIdUser | undefined> {
    return (await this.#store.load())?.present?.user;
  }

  /** Whether the nodes, or the vault, take the login for less than five more minutes. For a short login, that is half of its life. */
  async isAboutToEnd(scope: Scope = "custody"): Promise<boolean> {
    const present = (await this.#store.load())?.present;
    const life = this.login.lives[scope];
    return !present || Date.now() - present.since >= (life - backdating(present, life) - Math.min(REACH_S, life / 2)) * 1000;
  }

  /**
   * Forgets the login's key in all tabs. The next login asks the provider to check the user again. Their session there goes on, so tell
   * them to end it on a shared computer.
   */
  async logOut(): Promise<void> {
    this.#kept.clear();
    await this.#store.update(() => ({ begun: [], isLoggedOut: true }));
  }

  /** The options for a `CustodianClient`. */
  forNodes(): TokenOptions<(node: string) => string> {
    return { token: (node) => this.#tokenFor(node, "custody"), subjectClaim: this.login.subjectClaim, audience: (node) => node };
  }

  /** The options for a `VaultClient`. */
  forVault<Place extends { id: string }>(vault: Place): TokenOptions<string> & { vault: Place } {
    return { vault, token: () => this.#tokenFor(vault.id, "vault"), subjectClaim: this.login.subjectClaim, audience: vault.id };
  }

  /** The servers say when a login has ended. The device only guesses that from its file and its clock. */
  async #tokenFor(server: string, scope: Scope): Promise<string> {
    const present = (await this.#store.load())?.present;
    if (!present) {
      throw new LoginError("ended", "nobody is logged in");
    }
    const { issuer, subject } = this.#onlyFor ?? present.user;
    if (issuer !== present.user.issuer || subject !== present.user.subject) {
      throw new LoginError("ended", "somebody else has logged in");
    }
    let kept = this.#kept.get(`${scope} ${server}`);
    if (kept?.state !== present.state || Math.abs(Date.now() - kept.made) > KEPT_MS) {
      kept = { state: present.state, made: Date.now(), token: this.#sign(present, server, scope) };
      this.#kept.set(`${scope} ${server}`, kept);
    }
    return kept.token;
  }

  #sign({ key, idToken, user }: FinishedLogin, aud: string, scope: Scope): Promise<string> {
    const now = Math.floor(Date.now() / 1000);
    return signToken(key, {
      iss: user.issuer,
      [this.login.subjectClaim]: user.subject,
      aud,
      iat: now - REACH_S,
      exp: now + REACH_S,
      scope,
      id_token: idToken,
    });
  }
}

/**
 * The seconds by which a login was old when it came, because servers count from the ID token's `iat` (login.md, "When a login ends"). A
 * device's clock that is ahead looks the same, and must not use up a new login.
 */
function backdating({ since, idToken }: FinishedLogin, life: number): number {
  const early = since / 1000 - (decodeJwt(idToken).iat ?? Infinity);
  return Math.max(0, Math.min(early, LONGEST_BACKDATING_S, life / 4));
}
