export type { FolderEdit } from "../folders/edits.js";
export { VaultFolders } from "../folders/folders.js";
export { FreeNames, type NameInFolder } from "../folders/names.js";
export { folderPathFrom, foldOf, isFolderName, isFolderPath } from "../folders/paths.js";
export type * from "../folders/results.js";
