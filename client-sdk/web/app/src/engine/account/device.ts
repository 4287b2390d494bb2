/** What this browser remembers of one person beside their encrypted vault. Nothing in it is secret. */
import { type AccountNotes, IndexedDbNoteStore } from "@custodian/client/account";
import type { SafetyNotes } from "../../bridge/safety.js";

interface Notes extends AccountNotes, SafetyNotes {
  /** When the person last put off the question for the secret, in Unix ms. */
  readonly practicePutOff?: number;
  /** The ids of the claims and openings of recovery sheets that this device made, or that the person knows. */
  readonly sheetUses?: readonly string[];
  /** Known openings that a browser has stored by their time, in Unix ms, and not by their ids. They are only read. */
  readonly sheetOpenings?: readonly number[];
  /** Whether the person had a recovery sheet that works when the custodians last said so. */
  readonly hasSheets?: boolean;
  /** The labels of recovery sheets, by their ids. So a claim has its label before the vault is open. */
  readonly sheetLabels?: readonly (readonly [string, string])[];
  /** The ids of the shares, asks and introductions that need no banner any more. */
  readonly seenArrivals?: readonly string[];
  /** Whether the person has said no to a hybrid key. */
  readonly declinesHybridKey?: boolean;
}

export type DeviceStore = IndexedDbNoteStore<Notes>;

export function deviceStoreOf(person: string): DeviceStore {
  return new IndexedDbNoteStore(person, "custodian-app");
}
