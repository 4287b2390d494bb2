export const exportAll = {
  has: "It has your items in their folders, their earlier versions, the trash, your receipts and your history. It has neither your key nor the files that others share with you.",
  warning: "The file is not encrypted",
  keep: "Anybody who gets it can read everything in it. Keep it in a safe place.",
  export: "Save the zip file",
  running: "Decrypting and packing…",
  cancel: "Cancel",
  done: "Your export is ready",
  incomplete: (count: number) => (count === 1 ? "One file is missing in your export" : `${count} files are missing in your export`),
  rest: "Everything else is in the zip file. Its file list.json lists what is missing.",
  version: "version",
  file: "vault",
  parts: { folders: "Your folders", received: "The list of what others share with you", history: "Your history" },
};
