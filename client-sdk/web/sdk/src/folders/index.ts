export type { FolderEdit } from "./edits.js";
export { VaultFolders } from "./folders.js";
export { folderPathFrom, isFolderName, isFolderPath } from "./paths.js";
export type * from "./results.js";
