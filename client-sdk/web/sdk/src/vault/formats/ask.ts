/** An ask between contacts, and its dismissal (vault.md, sections 7 and 9). */
import * as v from "valibot";
import { CardText } from "./item.js";
import { Terms } from "./consent.js";
import { ACCOUNT, Id, listOf, Time, USER, VaultName } from "./forms.js";
import { SignedKind } from "./jose.js";

export const MOST_DISMISSED = 100;

const Ask = v.strictObject({
  v: v.literal(1),
  vault: VaultName,
  asker: v.strictObject(USER),
  owner: v.strictObject(USER),
  kind: CardText,
  consent: v.strictObject({ ...Terms.entries, time: Time }),
  time: Time,
});
const Dismissal = v.strictObject({ v: v.literal(1), ...ACCOUNT, asks: listOf(v.strictObject({ id: Id }), MOST_DISMISSED, 1) });

export const asks = new SignedKind("ask", Ask);
export const dismissals = new SignedKind("dismiss", Dismissal);
