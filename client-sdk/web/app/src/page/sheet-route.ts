/** The route `#/sheet` is for somebody who has the code of a recovery sheet. Entering and leaving it each end the worker with its keys. */
import type { OpenIdUser } from "@custodian/client/login";
import type { Settings } from "../settings/settings.js";
import { lock, startEngine, stopEngine, topics } from "./engine.js";
import { Store } from "./store.js";

export const SHEET_ROUTE = "#/sheet";

/** Whether the tab shows the screens of that route. */
export const isForSheet = new Store(false);

/** The code that a link has brought. It is here only until the worker has it. */
export const linkedCode = new Store("");

let cameFrom = "#/";

/** Takes the code of a sheet's link out of the address, and so out of the tab's history. Call this before anything reads the address. */
export function takeSheetLinks(): void {
  addEventListener("hashchange", takeLink);
  takeLink();
}

function takeLink(): void {
  const code = /^#sheet(?:=|%3D)(.*)/i.exec(location.hash)?.[1];
  if (code !== undefined) {
    history.replaceState(null, "", SHEET_ROUTE);
    linkedCode.set(code);
  }
}

/** Call this after the worker of the person who is signed in has started. */
export function followSheetRoute(settings: Settings, user: OpenIdUser | undefined): void {
  function follow(): void {
    // The worker can report after the address has changed and before "hashchange". A link must never become the place to go back to.
    takeLink();
    const { stage, busy } = topics.get();
    const isWanted = `${location.hash}/`.startsWith(`${SHEET_ROUTE}/`);
    cameFrom = isWanted ? cameFrom : location.hash;
    if (isForSheet.get() && ["open", "vaultNotOpen", "endangered"].includes(stage.name)) {
      // The sheet has brought its owner in. This worker goes on.
      leaveSheet();
      isForSheet.set(false);
    } else if (isWanted !== isForSheet.get() && busy === 0 && stage.name !== "endangered") {
      change(isWanted);
    }
  }
  function change(isWanted: boolean): void {
    isForSheet.set(isWanted);
    linkedCode.set(isWanted ? linkedCode.get() : "");
    if (user) {
      lock();
    } else if (isWanted) {
      startEngine(settings, undefined);
    } else {
      stopEngine();
    }
  }
  addEventListener("hashchange", follow);
  topics.subscribe(follow);
  // Another sheet's link takes the place of the present sheet.
  linkedCode.subscribe(() => linkedCode.get() && topics.get().heldSheet && lock());
  follow();
}

/** Goes back to the place from which the person came, also if that is a business's link. */
export function leaveSheet(): void {
  location.replace(cameFrom || "#/");
}
