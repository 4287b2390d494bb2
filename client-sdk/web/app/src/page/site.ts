import type { OpenIdUser } from "@custodian/client/login";
import { createContext, use, useEffect, useState, useSyncExternalStore } from "react";
import type { Settings } from "../settings/settings.js";
import { stopEngine, stopping } from "./engine.js";
import type { Login } from "./login.js";
import { SHEET_ROUTE } from "./sheet-route.js";
import { noteLockOfAllTabs } from "./tab-record.js";

/** What every screen may know. It does not change while the page lives. */
export interface Site {
  readonly settings: Settings;
  readonly login: Login;
  /** Undefined if nobody has signed in. */
  readonly user: OpenIdUser | undefined;
}

export const SiteContext = createContext<Site | undefined>(undefined);

export function useSite(): Site {
  const site = use(SiteContext);
  if (!site) {
    throw new TypeError("the component is outside of the app");
  }
  return site;
}

/**
 * Whether the person must sign in again before they type a secret: the login is too old, or another device has ended it. Custodians that
 * were down may still take an ended login, but the vault would not open.
 */
export function useNeedsNewLogin(): boolean {
  const { login } = useSite();
  const [isTooOld, setIsTooOld] = useState(false);
  const isEnded = useSyncExternalStore(login.isEndedByOther.subscribe, login.isEndedByOther.get);
  useEffect(() => {
    const check = (): void => void login.isTooOldForSecret().then(setIsTooOld);
    const timer = setInterval(check, 5000);
    const stop = login.onChange(check);
    check();
    return () => {
      clearInterval(timer);
      stop();
    };
  }, [login]);
  return isTooOld || isEnded;
}

/** A place in this person's vault means nothing to the next one. A business's link and the way of a recovery sheet are for anybody. */
export function forgetPlace(): void {
  if (location.hash.startsWith("#/") && !location.hash.startsWith(SHEET_ROUTE)) {
    history.replaceState(null, "", location.pathname);
  }
}

/** Signs out in all tabs. */
export async function signOut(login: Login): Promise<void> {
  stopEngine();
  forgetPlace();
  // The vault deletes its half only for somebody who is signed in.
  await stopping;
  await login.end();
  noteLockOfAllTabs();
  location.reload();
}
