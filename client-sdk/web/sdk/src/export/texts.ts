/** The texts of an export, for people. `custody` writes the same ones. */
import { base64Encode } from "@bufbuild/protobuf/wire";
import type { VaultHistory, VaultHistoryEvent } from "../vault/history/results.js";
import type { VaultContact } from "../vault/results.js";
import type { SharedItem, VaultConsent, VaultShare } from "../vault/sharing/results.js";

/** These could begin a line, move the cursor, or turn the direction of the text around them. */
const DECEPTIVE = /[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu;

/** @param signed The consent's bytes, whose hash is in the grant. Undefined if they cannot be read. */
export function textOfGiven(share: VaultShare, name: string | undefined, signed: Uint8Array | undefined): string {
  return [
    `Shared: ${line(name ?? "deleted")}, version ${share.version}`,
    `With: ${textOfContact(share.reader)}`,
    `From: ${time(share.from)}`,
    `Until: ${time(share.until)}`,
    `Withdrawn: ${share.withdrawn ? time(share.withdrawn) : "no"}`,
    textOfConsent(share.consent, share.signedGrant, signed),
  ].join("\n");
}

export function textOfReceived(item: SharedItem, signed: Uint8Array | undefined): string {
  return [
    `Shared by: ${textOfContact(item.owner)}`,
    `From: ${time(item.from)}`,
    `Until: ${time(item.until)}`,
    `Withdrawn: ${item.isWithdrawn ? "yes" : "no"}`,
    textOfConsent(item.consent, item.signedGrant, signed),
  ].join("\n");
}

export function textOfHistory({ events, isCutOff }: Pick<VaultHistory, "events" | "isCutOff">): string {
  return events.map(textOfEvent).join("") + (isCutOff ? "Older events are left out.\n" : "");
}

function textOfEvent({ time: when, event, attribute = "", other, sheet, operatorAct }: VaultHistoryEvent): string {
  const bySheet = sheet && (sheet.number === undefined ? "a recovery sheet" : `recovery sheet ${sheet.number}`);
  const [what, who] = operatorAct ? [operatorAct, "the vault's operator"] : [event, bySheet ?? other?.name];
  return `${line([time(when), what.replace(/^./, (first) => first.toUpperCase()), attribute, who].join("  "))}\n`;
}

/** JSON on one line, with the deceptive characters as escapes. */
export function jsonOf(value: object): string {
  return JSON.stringify(value).replace(DECEPTIVE, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

function textOfContact({ name, subject, issuer }: VaultContact): string {
  return `${line(name)} (${line(subject)} at ${line(issuer)})`;
}

function textOfConsent(consent: VaultConsent | undefined, signedGrant: string, signed: Uint8Array | undefined): string {
  const grant = `Signed grant:\n${signedGrant}\n`;
  if (!consent || !signed) {
    return `The consent cannot be read.\n\n${grant}`;
  }
  const quoted = consent.text.trim().split("\n");
  return [
    `Purpose: ${line(consent.purpose)}`,
    `Responsible: ${line(consent.controller)}`,
    `Kept until: ${consent.keptUntil ? time(consent.keptUntil) : "not said"}`,
    `Kept in: ${line(consent.place ?? "not said")}`,
    `To withdraw: ${line(consent.withdraw ?? "")}`,
    "",
    ...quoted.map((part) => harmless(`  | ${part.replaceAll("\t", " ")}`.trimEnd())),
    "",
    grant,
    `${proofOf(signed)}\n`,
  ].join("\n");
}

/** The grant's hash covers each byte of the consent, so no character of it may be replaced. */
function proofOf(signed: Uint8Array): string {
  const json = new TextDecoder().decode(signed);
  return `The consent, whose SHA-256 is in the grant${harmless(json) === json ? `:\n${json}` : `, in base64:\n${base64Encode(signed)}`}`;
}

function line(text: string): string {
  return harmless(text.trim());
}

function harmless(text: string): string {
  return text.replace(DECEPTIVE, "\ufffd");
}

function time(date: Date): string {
  return `${date.toISOString().slice(0, 19).replace("T", " ")} UTC`;
}
