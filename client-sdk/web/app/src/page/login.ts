/** Signing in and out. All tabs share one login. */
import { OpenIdTokens, type OpenIdUser } from "@custodian/client/login";
import { loginOf, type Settings } from "../settings/settings.js";
import { Store } from "./store.js";

/** A tab with this fragment signs in for another tab, which keeps its keys and what the person has typed. */
export const FOR_OTHER_TAB = "#/sign-in-again";

/** The same before the person ends their other logins. The provider must then check the person. */
export const FOR_LOCK_OUT = "#/sign-in-to-lock-out";

export function isForOtherTab(): boolean {
  return location.hash === FOR_OTHER_TAB || location.hash === FOR_LOCK_OUT;
}

const RETURN_TO = "return-to";
const SIGNED_OUT = "signed-out";

/** Where the app is served. The extension gives the same address to other people, and leads the browser from there to itself. */
export function appAddress({ packaged }: Settings): string {
  return packaged ? new URL(packaged.address).href : location.origin + location.pathname.replace(/index\.html$/, "");
}

export class Login {
  /** Whether another device has signed this one out. */
  readonly isEndedByOther = new Store(false);
  readonly #tokens: OpenIdTokens;
  readonly #otherTabs = new BroadcastChannel("login");

  constructor(settings: Settings) {
    this.#tokens = new OpenIdTokens(loginOf(settings), { redirectUri: appAddress(settings) });
    this.onChange(() => this.isEndedByOther.set(false));
  }

  /** Whether the provider has just sent the person back. */
  get isAnswered(): boolean {
    return this.#tokens.isAnswer(location.href);
  }

  /** Whether somebody has signed out in this tab. */
  get isSignedOut(): boolean {
    return sessionStorage.getItem(SIGNED_OUT) !== null;
  }

  /** Leaves the page for the provider's. The person comes back to the same place, also if that is a business's link. */
  async begin(): Promise<void> {
    // Only a lock-out ends a young login. The servers would also refuse a new one from the same session at the provider.
    const hasEndedEarly = !(await this.isTooOldForSecret());
    const address = await this.#tokens.beginLogIn({ reauthenticate: hasEndedEarly || location.hash === FOR_LOCK_OUT });
    sessionStorage.setItem(RETURN_TO, location.hash);
    location.assign(address);
  }

  /** Takes the provider's answer, and removes it from the address. */
  async finish(): Promise<void> {
    try {
      await this.#tokens.finishLogIn(location.href);
      this.#otherTabs.postMessage(undefined);
    } finally {
      history.replaceState(null, "", location.pathname + (sessionStorage.getItem(RETURN_TO) ?? ""));
    }
  }

  /** The person who signed in last, also if the login has ended. */
  async user(): Promise<OpenIdUser | undefined> {
    return this.#tokens.user();
  }

  /** The custodians take a login for a shorter time than the vault. Ask this before the person types a secret. */
  async isTooOldForSecret(): Promise<boolean> {
    return this.#tokens.isAboutToEnd("custody");
  }

  /** The vault has refused the login. If that is still young, only another device can have ended it. */
  async noteRefusal(): Promise<void> {
    this.isEndedByOther.set(!(await this.#tokens.isAboutToEnd("vault")));
  }

  async end(): Promise<void> {
    await this.#tokens.logOut();
    sessionStorage.setItem(SIGNED_OUT, "yes");
    this.#otherTabs.postMessage(undefined);
  }

  /** The listener runs when another tab has signed in or out. Returns the function that removes it. */
  onChange(listener: () => void): () => void {
    this.#otherTabs.addEventListener("message", listener);
    return () => this.#otherTabs.removeEventListener("message", listener);
  }
}
