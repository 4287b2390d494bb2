export { type ImportFile, MOST_EXPORT_FILES, type SkippedFile } from "./contents.js";
export { ImportError, type ImportRefusal } from "./errors.js";
export { type ExportEntry, type ExportOptions, type MissingNote, type MissingPart, VaultExport } from "./export.js";
export { type ImportOptions, type ImportSummary, VaultImport } from "./import.js";
