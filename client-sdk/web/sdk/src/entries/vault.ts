export { FieldError } from "../base/json.js";
export { CustodianLogKeys } from "../log/log-keys.js";
export * from "../notices/index.js";
export type { TrustOptions } from "../transport/address.js";
export type { NodeCondition, NodeOutcome, NodeRefusal } from "../transport/outcome.js";
export type { ReadAhead } from "../vault/account/read-ahead.js";
export { VaultClient } from "../vault/client.js";
export { type VaultCause, VaultError, type VaultFailure } from "../vault/errors.js";
export type { NewItem } from "../vault/flows/put-batch.js";
export type { VaultData } from "../vault/flows/storing.js";
export { IndexedDbVaultStore } from "../vault/indexed-db-store.js";
export type * from "../vault/history/results.js";
export {
  type DownloadOptions,
  type ListProgress,
  type PutOptions,
  type ReadAheadOptions,
  type SavedPlace,
  type SiteReply,
  type TransferOptions,
  type VaultOptions,
  VaultPlace,
  type VaultProgress,
  type VaultStage,
  type VaultStore,
  type VersionOptions,
} from "../vault/options.js";
export { type ReceiptConfirmation, type ReceiptQuestion, type ReceiptStatement, VaultReceipt } from "../vault/receipts/receipt.js";
export type * from "../vault/results.js";
export { fetchContactFile } from "../vault/sharing/asker-site.js";
export type { Asks } from "../vault/sharing/asks.js";
export type { Contacts } from "../vault/sharing/contacts.js";
export type { Requests } from "../vault/sharing/requests.js";
export type * from "../vault/sharing/results.js";
export type { SharedReadOptions, Shares } from "../vault/sharing/shares.js";
export type { ContactStanding } from "../vault/sharing/standing.js";
export { findSlots } from "../vault/slots/finding.js";
export type { HybridKey } from "../vault/slots/hybrid-key.js";
export type * from "../vault/slots/results.js";
export type { Slots } from "../vault/slots/slots.js";
export { TabKeys } from "../vault/tab-keys.js";
