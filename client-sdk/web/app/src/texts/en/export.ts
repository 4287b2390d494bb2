/** The export. */

export const exportAll = {
  plainHas: "You get the newest version of each item, in its folder and under its name. Earlier versions and the trash are left out.",
  plain: "Save the documents",
  plainFile: "documents",
  note: { name: "MISSING", lead: "These could not be read from the vault, and are missing here:", folders: "The folders" },
  moving: "The export, for moving to another vault",
  has:
    "It also has earlier versions, the trash, your receipts and your history. Only an export can be imported. Neither file has your " +
    "key, or what others share with you.",
  warning: "The file is not encrypted",
  keep: "Anybody who gets it can read everything in it. Keep it in a safe place.",
  export: "Save the export",
  running: "Decrypting and packing…",
  cancel: "Cancel",
  done: "Your zip file is ready",
  incomplete: (count: number) => (count === 1 ? "One file is missing in your zip file" : `${count} files are missing in your zip file`),
  rest: (list: string) => `Everything else is in the zip file. Its file ${list} lists what is missing.`,
  version: "version",
  file: "vault",
  parts: { folders: "Your folders", received: "The list of what others share with you", history: "Your history" },
};
