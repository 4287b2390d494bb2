/** What the page can ask of the worker once the key is back. Each feature is a class whose methods take and return plain data. */
import type { HeldKey, Session } from "./account/session.js";
import { Activity } from "./activity/activity.js";
import { Alerts } from "./activity/alerts.js";
import { StayUnlocked } from "./entrance/stay-unlocked.js";
import { UnfinishedWalks } from "./new-key/unfinished-walks.js";
import { Walk } from "./new-key/walk.js";
import { Passkeys } from "./passkeys/passkeys.js";
import { SecretPractice } from "./passkeys/practice.js";
import { Deletion } from "./protection/deletion.js";
import { EmailAlerts } from "./protection/email-alerts.js";
import { Export } from "./protection/export.js";
import { Import } from "./protection/import.js";
import { KeyActions } from "./protection/key.js";
import { Safety } from "./protection/safety.js";
import { Arrivals } from "./sharing/arrivals.js";
import { Contacts } from "./sharing/contacts.js";
import { HybridKeyChoice } from "./sharing/hybrid-key.js";
import { Requests } from "./sharing/requests.js";
import { Shares } from "./sharing/shares.js";
import { SheetMaking } from "./sheets/making.js";
import { Sheets } from "./sheets/sheets.js";
import type { SheetWatch } from "./sheets/watch.js";
import { filingOf } from "./items/filing.js";
import { Items } from "./items/items.js";
import { Transfers } from "./items/transfers.js";

/* eslint-disable @typescript-eslint/explicit-function-return-type -- These two lists are the definition of the type. */

/** These need no vault. */
export function featuresOfKey(key: HeldKey) {
  return { emailAlerts: new EmailAlerts(key), key: new KeyActions(key) };
}

export function featuresOfVault(session: Session, watch: SheetWatch) {
  // The index comes while the page draws its frame. If this fails, the list asks again.
  void filingOf(session)
    .folders()
    .catch(() => undefined);
  const transfers = new Transfers(session);
  const shares = new Shares(session);
  const arrivals = new Arrivals(session, shares);
  return {
    activity: new Activity(session, watch.labels),
    alerts: new Alerts(session, arrivals),
    arrivals,
    contacts: new Contacts(session),
    deletion: new Deletion(session, transfers),
    export: new Export(session),
    hybridKey: new HybridKeyChoice(session),
    import: new Import(session),
    unfinishedWalks: new UnfinishedWalks(session),
    passkeys: new Passkeys(session),
    practice: new SecretPractice(session),
    requests: new Requests(session),
    safety: new Safety(session),
    shares,
    sheetMaking: new SheetMaking(session, watch, () => new EmailAlerts(session.key).forSheet()),
    sheets: new Sheets(session, watch),
    stayUnlocked: new StayUnlocked(session),
    items: new Items(session, transfers),
    transfers,
    walk: new Walk(session, watch),
  };
}

export type Features = ReturnType<typeof featuresOfKey> & ReturnType<typeof featuresOfVault>;
