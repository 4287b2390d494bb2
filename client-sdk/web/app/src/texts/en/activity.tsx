/** The history of the person's key and vault. */
import type { ReactNode } from "react";
import type { EntryKind } from "../../engine/activity/entries.js";
import { type Sentence, typed } from "../shapes.js";

export const activity = {
  title: "Activity",
  lead: "What happened to your key, your recovery sheets and your items. The last seconds may be missing.",
  refresh: "Refresh",
  more: "Show older",
  cutOff: "There are older events, which are not shown here.",
  empty: "Nothing yet",
  emptyAdvice: "Every unlocking and every reading will appear here.",
  thisDevice: "this browser",
  otherDevice: "another device",
  unknownDevice: "another device, or this browser has forgotten it",
  reported: (count: number, all: number) => `reported by ${count} of ${all} custodians`,
  verified: "This list is genuine",
  partly: "Not all of this is verified",
  signed: (count: number, all: number) =>
    count < all
      ? `${count} of your ${all} custodians ${count === 1 ? "confirms" : "confirm"} this list.`
      : "All your custodians confirm this list.",
  signedByService: (count: number, all: number): string =>
    count < all
      ? "The service that keeps your key has not confirmed all of this list."
      : "The service that keeps your key confirms this list.",
  vaultSigned: "Your vault confirms its part.",
  onlyVaultSigned: "Your vault confirms this list.",
  sheetsUnsigned: "The use of a recovery sheet may be missing here. Sign in again, or try later.",
  vaultUnsigned: "This device could not check what your vault reports.",
  silent: (names: string) => `No answer came from ${names}, so their part is missing for now.`,
  faulty: (names: string) => `The list of ${names} is not in order, and is left out.`,
};

export const activityEntries = {
  unknownItem: "a deleted item",
  unknownOther: "a removed contact",
  readFrom: (item: ReactNode, owner: ReactNode): ReactNode =>
    item ? (
      <>
        You read “{item}”, which {owner} shared with you
      </>
    ) : (
      <>You read something that {owner} shared with you</>
    ),
  sentences: typed<Record<EntryKind | "newVersion", Sentence>>({
    "key.enrolled": "Your key was stored under a secret",
    "key.storedAgain": "Your key was stored again, for a renewal or a new secret",
    "key.attempt": "A secret was tried without success",
    "key.checked": "Your secret was checked, right after your key was stored",
    "key.recovered": "Unlocked with your secret",
    "service.enrolled": "Your key was stored with the service",
    "service.attempt": "Your key was fetched from the service, without a confirmation",
    "service.recovered": "Your key was fetched from the service",
    "key.deleted": "Your key was deleted",
    "key.seenByOperator": "A custodian looked at its data about you. It cannot read your key",
    "key.destroyedByOperator": "A custodian destroyed its part of your key",
    "key.restored": "A custodian went back to a backup",
    "vault.put": (item) => <>You stored {item}</>,
    newVersion: (item) => <>You stored a new version of {item}</>,
    "vault.removed": "You deleted an item or an old version",
    "vault.granted": (item, other) => (
      <>
        You shared {item} with {other}
      </>
    ),
    "vault.withdrawn": (item, other) => (
      <>
        You stopped sharing {item} with {other}
      </>
    ),
    "vault.read": (item, other) => (
      <>
        Read by {other}: {item}
      </>
    ),
    "vault.readByMe": "You read something that was shared with you",
    "vault.created": "Your vault was created",
    "vault.keysChanged": "Your vault got new keys",
    "vault.passkey": (name) => <>A passkey was added or renamed: {name}</>,
    "sheet.made": (_, sheet) => <>Made: {sheet}</>,
    "sheet.claimed": (_, sheet) => <>Somebody started the waiting time of {sheet}</>,
    "sheet.openedByToken": (_, sheet) => <>Somebody got your key with {sheet}</>,
    "sheet.openedByLogin": (_, sheet) => <>Unlocked with your sign-in and {sheet}</>,
    "sheet.stopped": (_, sheet) => <>Stopped: {sheet}</>,
    "sheet.resumed": (_, sheet) => <>Resumed: {sheet}</>,
    "sheet.deleted": (_, sheet) => <>Deleted: {sheet}</>,
    "sheet.destroyedByOperator": (_, sheet) => <>A custodian destroyed its part of {sheet}</>,
    "sheet.opened": (_, sheet) => <>Your vault was opened with {sheet}</>,
    "sheet.read": (item, sheet) => (
      <>
        Read with {sheet}: {item}
      </>
    ),
    "vault.deleted": "Your vault was deleted",
    "vault.resetAsked": "Somebody asked to reset your vault",
    "vault.resetCancelled": "The reset was cancelled",
    "vault.setAside": "A reset set your vault aside",
    "vault.restored": "Your vault was brought back",
    "operator.suspended": "The operator suspended your vault",
    "operator.resumed": "The operator ended the suspension",
    "operator.shown": "The operator looked at your vault's size and state, without seeing your items",
    "operator.destroyed": "The operator erased your vault",
  }),
};
