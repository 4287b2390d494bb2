/** The import. */
import type { ImportRefusal } from "@custodian/client/export";
import type { Pair } from "../shapes.js";

const items = (count: number): string => (count === 1 ? "One item" : `${count} items`);

const FOREIGN = "Nothing was imported. Use the export just as it was saved.";

export const importAll = {
  title: "Import an export",
  why: "Bring in the items and folders of another vault.",
  safe: "Choose the zip file of an export, or its unpacked folder. You first see what it holds. Nothing in your vault is replaced.",
  choose: "Choose the zip file",
  chooseFolder: "Choose an unpacked folder",
  chooseOther: "Choose another file",
  checking: "Checking the export…",
  found: (count: number) => `${items(count)} to import`,
  added: (count: number) => `${items(count)} imported`,
  nothingNew: "This export has no new items",
  versions: (count: number) => (count === 1 ? "One earlier version" : `${count} earlier versions`),
  folders: (count: number) => (count === 1 ? "One new folder" : `${count} new folders`),
  trashed: (count: number) => `${items(count)} in the trash`,
  present: (count: number) => `${items(count)} that you already have`,
  filed: (count: number) => `${count} of them sorted as in the export`,
  size: (size: string) => `${size} in all`,
  losesFolders: "This vault cannot keep folders. Everything lands in one list, also what was in the trash.",
  skipped: (count: number) => (count === 1 ? "One file is left out" : `${count} files are left out`),
  which: "Which, and why",
  reasons: {
    absent: "not found in the export",
    changed: "changed after the export",
    unlisted: "not part of the export",
    missing: "the export could not read it",
    tooLarge: "too large for your vault",
  },
  more: (count: number) => `and ${count} more`,
  import: "Import",
  running: "Encrypting and storing…",
  cancel: "Cancel",
  stopped: "The import has stopped",
  goOn: "Some items may be in your vault already. Press “Import” to go on. Nothing is added twice.",
  done: "The import is finished",
  show: "Show my items",
  details: "Details",
  lacking: (size: string) => `It needs ${size} more.`,
  refusals: {
    notAnExport: [
      "This is not a complete export",
      "Choose a zip file that “Save the export” has saved, or its whole folder. If saving or unpacking was interrupted, do it again.",
    ],
    tooMany: ["This export has too many files", FOREIGN],
    unsafePath: ["This export has unsafe file names", FOREIGN],
    duplicate: ["This export has one file twice", FOREIGN],
    bomb: ["This zip file would unpack to far too much", FOREIGN],
    damaged: [
      "This zip file is incomplete or damaged, or has a password",
      "Nothing was imported. Copy the file again, or make a new export.",
    ],
    badList: ["The list in this export cannot be read", FOREIGN],
    noRoom: ["Your vault has no room for this export", "Empty the trash or delete earlier versions, and try again."],
  } satisfies Record<ImportRefusal, Pair> as Record<ImportRefusal, Pair>,
};
