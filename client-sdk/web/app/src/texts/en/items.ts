/** The list of items, the page of one item, and transfers. */

export const items = { title: "My items", unnamed: "Without a name", saved: "Saved on" };

export const itemsOverview = {
  add: "Add",
  addFiles: "Add files",
  addFact: "Add a fact",
  empty: "Your vault is ready",
  emptyAdvice: "Start with a photo of your passport. This device encrypts it first.",
  search: "Search",
  count: (count: string) => (count === "1" ? "1 item" : `${count} items`),
  found: (count: string) => `${count} found`,
  nothing: "Nothing found",
  nothingAdvice: "The search looks at names, and not into files. Try fewer letters.",
  showAll: "Show everything",
  room: (used: string, limit: string) => `${used} of ${limit} used`,
  old: (size: string) => `Old versions take ${size}`,
};

export const addingFiles = {
  takePhoto: "Take a photo",
  photo: "Photo",
  drop: "Drop to store in your vault",
  ok: "OK",
  refused: "Nothing was added",
  none: "That folder has no files.",
  tooMany: (most: number) => `Add at most ${most} files at once, or pack them into one archive.`,
  unreadable: "The browser cannot read all of that folder. Add its files one by one.",
  onlyInCloud: (count: number) => (count === 1 ? "One file was not added" : `${count} files were not added`),
  download: "First download them from iCloud in the Finder. Then add them.",
  which: "Which files",
};

export const transfers = {
  title: "Transfers",
  count: (stored: number, total: number) => `${stored} of ${total} stored`,
  stored: (count: number) => (count === 1 ? "The file is stored" : `${count} files are stored`),
  skipped: (count: number) => (count === 1 ? "Skipped 1 file that you have already" : `Skipped ${count} files that you have already`),
  changed: (count: number) =>
    count === 1 ? "1 file differs from the one in your vault" : `${count} files differ from those in your vault`,
  asVersion: "Store as new version",
  keepBoth: "Keep both",
  skip: "Skip",
  keepsEarlier: "With a new version, the earlier one stays. If you keep both, the new file's name gets a number.",
  more: (count: number) => `and ${count} more`,
  stopped: "Stopped",
  hide: "Hide the transfers",
  show: "Show the transfers",
  cancel: (name: string) => `Cancel ${name}`,
  cancelAll: "Cancel all",
  queued: "Waiting",
  comparing: "Comparing with your vault",
  encrypting: "Encrypting",
  uploading: "Uploading",
  downloading: "Downloading",
  decrypting: "Decrypting",
  superseded: "Another version was stored meanwhile. Should this one become the newest?",
  removed: "This upload broke off, and you have deleted the item since. Should it be stored again?",
  storeAnyway: "Store it",
  discard: "Discard it",
};

export const editDialogs = {
  add: "Add a fact",
  edit: "Edit",
  rename: "Rename",
  usual: "Usual facts",
  what: "What is it?",
  whatHint: "Choose one above, or type any other, such as “Tax number”.",
  name: "Name",
  value: "Details",
  date: "Date",
  save: "Save",
  saved: "Saved",
  cancel: "Cancel",
  guessed: "The app has guessed this text's encoding. Check the letters before you save.",
  keepsOld: "This makes a new version. The former one stays until you delete it.",
};

export const item = {
  gone: "This is not in your vault",
  goneAdvice: "It may have been deleted.",
  share: "Share",
  download: "Download",
  more: "More",
  edit: "Edit",
  rename: "Rename",
  newVersion: "New version",
  delete: "Delete",
  shared: "You share this.",
  sharedOld: "You share an earlier version of this. A new version is not shared by itself.",
  paused: "Sharing is paused, so nobody can read it right now.",
  seeShares: "See with whom",
  deleteIt: "Delete this for good?",
  withVersions: (count: number) => (count > 1 ? `All ${count} versions are deleted. ` : "") + "Nobody can bring it back.",
  endsShares: "Those with whom you share it can no longer read it. Shared and Activity keep only the name in your consent.",
  deleted: "Deleted",
};

export const versions = {
  title: "Earlier versions",
  version: (number: number) => `Version ${number}`,
  shared: "Shared",
  paused: "Paused",
  show: (number: number) => `Show version ${number}`,
  download: (number: number) => `Download version ${number}`,
  deleteOne: (number: number) => `Delete version ${number}`,
  deleteAll: "Delete all earlier versions",
  forGood:
    "The newest version stays. Nobody can bring a deleted one back. For anything that you have shared, Shared and Activity then keep only the name in your consent.",
  endsShares: "Those with whom you share a deleted version can no longer read it.",
  delete: "Delete",
  deleted: "Deleted",
  close: "Close",
};
