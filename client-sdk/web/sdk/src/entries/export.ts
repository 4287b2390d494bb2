export { type ImportFile, MOST_EXPORT_FILES, type SkippedFile } from "../export/contents.js";
export { ImportError, type ImportRefusal } from "../export/errors.js";
export { type ExportEntry, type ExportOptions, type MissingNote, type MissingPart, VaultExport } from "../export/export.js";
export { type ImportOptions, type ImportSummary, VaultImport } from "../export/import.js";
