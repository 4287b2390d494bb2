/** Folders, selecting and the trash. */

const items = (count: number): string => (count === 1 ? "1 item" : `${count.toLocaleString("en")} items`);

export const folders = {
  way: "Folders above this one",
  newFolder: "New folder",
  addFolder: "Upload a folder",
  make: "Create",
  made: "Folder created",
  name: "Name of the folder",
  badName: "A folder's name cannot have a slash or a line break, or be one or two dots.",
  tooDeep: "Folders can lie at most 20 deep, and their names can have 1000 characters together.",
  taken: "There is already a folder with this name.",
  merges: "There is already a folder with this name. The two become one.",
  renameThis: "Rename this folder",
  moveThis: "Move this folder",
  deleteThis: "Delete this folder",
  folder: "Folder",
  holds: (count: number) => (count === 0 ? "Empty" : items(count)),
  empty: "This folder is empty",
  emptyAdvice: "Add files here, or move items into it.",
  order: "Sort by",
  orders: { name: "Name", newest: "Newest", oldest: "Oldest", largest: "Largest" },
  select: "Select",
  selectAll: "Select all",
  selected: (count: string) => `${count} selected`,
  done: "Done",
  move: "Move",
  moveTo: "Move to",
  moveHere: "Move here",
  up: "One folder up",
  moved: "Moved",
  numbered: (names: readonly string[]) =>
    names.length === 1 ? `A name was taken, so that item is now “${names.join()}”` : `${names.length} names were taken, and got a number`,
  damaged: "Your folders cannot be read",
  damagedAdvice:
    "All your items are here, also those from the trash, under the names that they were stored with. You can sort them into folders again.",
  newer: "Your folders need a newer version of this app",
  newerAdvice: "All your items are here, also those from the trash, under the names that they were stored with.",
  readersName: "The reader sees its former name:",
  readersFile: "The reader also sees the file name:",
  bringBack: (version: number) => `Bring back version ${version}`,
  broughtBack: (version: number) => `Version ${version} is the newest again`,
};

export const trash = {
  title: "Trash",
  link: (count: string) => `Trash (${count})`,
  lead: "Items stay here, and take up space, until you delete them for good.",
  empty: "The trash is empty",
  emptyAdvice: "Items that you delete come here first.",
  trashed: (count: number) => (count === 0 ? "Folder deleted" : `${items(count)} moved to the trash`),
  trashedOn: "Deleted on",
  undo: "Undo",
  notUndone: "Look in the trash. If it is still there, restore it.",
  restore: "Restore",
  restored: (count: number) => (count === 0 ? "Folder restored" : `${items(count)} restored`),
  found: "In the trash",
  isHere: "This is in the trash.",
  shared: "Delete, and stop sharing?",
  endsShares: (shared: number, all: number) =>
    `${all === 1 ? "You share this" : `You share ${shared} of these ${items(all)}`}. The sharing ends now. Restoring from the trash does not bring it back.`,
  emptyIt: "Empty the trash",
  forGood: "Delete for good",
  forGoodTitle: (count: number) => `Delete ${items(count)} for good?`,
  forGoodEffect:
    "Earlier versions are deleted too. Nobody can bring them back. For anything that you have shared, Shared and Activity then keep only the name in your consent.",
  deleted: "Deleted for good",
  partlyDeleted: (deleted: number, staying: number) =>
    `${items(deleted)} deleted for good. ${items(staying)} ${staying === 1 ? "stays" : "stay"}, because another device has restored or changed ${staying === 1 ? "it" : "them"}`,
};
