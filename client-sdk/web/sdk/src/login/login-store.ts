import { createStore, get, promisifyRequest, update } from "idb-keyval";
import { LoginError } from "./errors.js";

/** A user, as the identity provider names them. After a move of the login, issuer and subject are the former ones. */
export interface OpenIdUser {
  readonly issuer: string;
  readonly subject: string;
  /** For display. The provider's text, or the subject. */
  readonly name: string;
}

/** The key that a device binds to one login. */
export interface LoginKey {
  /** WebCrypto does not export it. Only a browser that cannot store a `CryptoKey` has it as a JWK. */
  readonly privateKey: CryptoKey | JsonWebKey;
  /** The members of its thumbprint, in their order. */
  readonly jwk: { readonly crv: "P-256"; readonly kty: "EC"; readonly x: string; readonly y: string };
  readonly salt: Uint8Array;
}

/** A login whose user is at the provider. */
export interface BegunLogin {
  readonly state: string;
  readonly verifier: string;
  readonly key: LoginKey;
}

export interface FinishedLogin {
  readonly state: string;
  readonly key: LoginKey;
  readonly idToken: string;
  readonly user: OpenIdUser;
  /** By the device's clock, in Unix ms. */
  readonly since: number;
}

export interface SavedLogins {
  /** Several tabs may each have begun one. */
  readonly begun: readonly BegunLogin[];
  readonly present?: FinishedLogin;
  /** Whether the last user has logged out. */
  readonly isLoggedOut?: boolean;
}

/** Keeps logins over a reload. The value has a `CryptoKey`, so it cannot be written as text. */
export interface LoginStore {
  load(): Promise<SavedLogins | undefined>;
  /** No other tab may write between reading and writing. */
  update(change: (saved: SavedLogins | undefined) => SavedLogins): Promise<void>;
}

const logins = createStore("custodian-login", "logins");

/** In a browser, IndexedDB, which all tabs share. In Node, the memory. */
export function defaultStore(name: string): LoginStore {
  // Every page and worker has `isSecureContext`, and Node has not.
  if (typeof indexedDB !== "undefined" || "isSecureContext" in globalThis) {
    return { load: () => explained(() => get(name, logins)), update: (change) => explained(() => update(name, change, logins)) };
  }
  let saved: SavedLogins | undefined;
  return {
    load: () => Promise.resolve(saved),
    update(change) {
      saved = change(saved);
      return Promise.resolve();
    },
  };
}

/**
 * Whether IndexedDB works, but not for this key. Some iPhones throw, and others take the key and give nothing back.
 * See https://github.com/tkhq/sdk/issues/1454
 */
export async function isLostInStorage(key: CryptoKey): Promise<boolean> {
  try {
    return await logins("readwrite", async (store) => {
      store.put(key, "trial");
      const reading = store.get("trial");
      store.delete("trial");
      return !(await promisifyRequest(reading));
    });
  } catch (thrown) {
    return thrown instanceof DOMException && thrown.name === "DataCloneError";
  }
}

async function explained<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (thrown) {
    throw new LoginError("unsupported", `the browser cannot keep a login, because IndexedDB is missing or fails: ${String(thrown)}`);
  }
}
