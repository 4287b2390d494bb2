/** What the page can ask of the worker once the key is back. Each feature is a class whose methods take and return plain data. */
import type { HeldKey, Session } from "./account/session.js";
import { Activity } from "./activity/activity.js";
import { Alerts } from "./activity/alerts.js";
import { Staying } from "./entrance/staying.js";
import { LooseEnds } from "./new-key/loose-ends.js";
import { Walk } from "./new-key/walk.js";
import { Passkeys } from "./passkeys/passkeys.js";
import { Practice } from "./passkeys/practice.js";
import { Deletion } from "./protection/deletion.js";
import { EmailAlerts } from "./protection/email-alerts.js";
import { Export } from "./protection/export.js";
import { Import } from "./protection/import.js";
import { Key } from "./protection/key.js";
import { Safety } from "./protection/safety.js";
import { Arrivals } from "./sharing/arrivals.js";
import { Contacts } from "./sharing/contacts.js";
import { Requests } from "./sharing/requests.js";
import { Shares } from "./sharing/shares.js";
import { SheetMaking } from "./sheets/making.js";
import { Sheets } from "./sheets/sheets.js";
import type { SheetWatch } from "./sheets/watch.js";
import { filingOf } from "./things/filing.js";
import { Things } from "./things/things.js";
import { Transfers } from "./things/transfers.js";

/* eslint-disable @typescript-eslint/explicit-function-return-type -- These two lists are the definition of the type. */

/** These need no vault. */
export function featuresOfKey(key: HeldKey) {
  return { emailAlerts: new EmailAlerts(key), key: new Key(key) };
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
    import: new Import(session),
    looseEnds: new LooseEnds(session),
    passkeys: new Passkeys(session),
    practice: new Practice(session),
    requests: new Requests(session),
    safety: new Safety(session),
    shares,
    sheetMaking: new SheetMaking(session, watch, () => new EmailAlerts(session.key).forSheet()),
    sheets: new Sheets(session, watch),
    staying: new Staying(session),
    things: new Things(session, transfers),
    transfers,
    walk: new Walk(session, watch),
  };
}

export type Features = ReturnType<typeof featuresOfKey> & ReturnType<typeof featuresOfVault>;
