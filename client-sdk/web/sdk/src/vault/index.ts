export { FieldError } from "../base/json.js";
export { CustodianLogKeys } from "../log/log-keys.js";
export * from "../notices/index.js";
export type { TrustOptions } from "../transport/address.js";
export type { NodeCondition, NodeOutcome, NodeRefusal } from "../transport/outcome.js";
export type { ReadAhead } from "./account/read-ahead.js";
export { VaultClient } from "./client.js";
export { type VaultCause, VaultError, type VaultFailure } from "./errors.js";
export type { NewItem } from "./flows/put-batch.js";
export type { VaultData } from "./flows/storing.js";
export { IndexedDbVaultStore } from "./indexed-db-store.js";
export type * from "./history/results.js";
export {
  type DownloadOptions,
  type SavedPlace,
  type SiteReply,
  type TransferOptions,
  type VaultOptions,
  VaultPlace,
  type VaultProgress,
  type VaultStage,
  type VaultStore,
  type VersionOptions,
} from "./options.js";
export { type ReceiptConfirmation, type ReceiptQuestion, type ReceiptStatement, VaultReceipt } from "./receipts/receipt.js";
export type * from "./results.js";
export { fetchContactFile } from "./sharing/asker-site.js";
export type { Asks } from "./sharing/asks.js";
export type { Contacts } from "./sharing/contacts.js";
export type { Requests } from "./sharing/requests.js";
export type * from "./sharing/results.js";
export type { SharedReadOptions, Shares } from "./sharing/shares.js";
export { findSlots } from "./slots/finding.js";
export type { HybridKey } from "./slots/hybrid-key.js";
export type * from "./slots/results.js";
export type { Slots } from "./slots/slots.js";
export { TabKeys } from "./tab-keys.js";
