/** All that the account needs of the vault's code. It loads only when a step needs it. */
export { destroyFormerKey } from "../new-key/former-key.js";
export { canChangeForgottenSecret, changeForgottenSecret, recoverForOwnerKey, storeOwnerKey } from "../new-key/owner-key.js";
export { opensVault } from "../new-key/saved-keys.js";
export { mayBecomeRoot } from "../new-key/sheets.js";
export { replaceKey } from "../new-key/walk.js";
export { vaultServerOf } from "../notices/vault-server.js";
export { VaultClient } from "../vault/client.js";
export { accountsOpenedBy } from "../vault/flows/shown-keyrings.js";
export { warmUpVault } from "../vault/flows/warm-up.js";
export { endAtNodes } from "../new-key/lock-out.js";
