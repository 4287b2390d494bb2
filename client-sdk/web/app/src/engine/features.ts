/** What the page can ask of the worker once the key is back. Each feature is a class whose methods take and return plain data. */
import type { HeldKey, Session } from "./account/session.js";
import { Activity } from "./activity/activity.js";
import { Alerts } from "./activity/alerts.js";
import { Moves } from "./new-key/moves.js";
import { Theft } from "./new-key/theft.js";
import { Passkeys } from "./passkeys/passkeys.js";
import { Practice } from "./passkeys/practice.js";
import { Deletion } from "./protection/deletion.js";
import { Export } from "./protection/export.js";
import { Key } from "./protection/key.js";
import { Contacts } from "./sharing/contacts.js";
import { Requests } from "./sharing/requests.js";
import { Shares } from "./sharing/shares.js";
import { Things } from "./things/things.js";
import { Transfers } from "./things/transfers.js";

/* eslint-disable @typescript-eslint/explicit-function-return-type -- These two lists are the definition of the type. */

/** These need no vault. */
export function featuresOfKey(key: HeldKey) {
  return { key: new Key(key) };
}

export function featuresOfVault(session: Session) {
  const transfers = new Transfers(session);
  return {
    activity: new Activity(session),
    alerts: new Alerts(session),
    contacts: new Contacts(session),
    deletion: new Deletion(session, transfers),
    export: new Export(session),
    moves: new Moves(session),
    passkeys: new Passkeys(session),
    practice: new Practice(session),
    requests: new Requests(session),
    shares: new Shares(session),
    theft: new Theft(session),
    things: new Things(session),
    transfers,
  };
}

export type Features = ReturnType<typeof featuresOfKey> & ReturnType<typeof featuresOfVault>;
