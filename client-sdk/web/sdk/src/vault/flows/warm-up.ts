import { Vault } from "../../generated/custodian/vault/v1/vault_pb.js";
import { sendPreflights } from "../../transport/preflights.js";
import type { VaultOptions } from "../options.js";

/** Sends a browser's preflights for the calls that open a vault, and read or store the first item. A new vault needs a few more. */
export async function warmUpVault(options: VaultOptions, isNew: boolean): Promise<void> {
  const { open, getIndex, read, upload, change, putSlot, getNotices, setAddresses } = Vault.method;
  const forSignUp = isNew ? [putSlot, getNotices, setAddresses] : [];
  sendPreflights(options.vault.address, [open, getIndex, read, upload, change, ...forSignUp], options);
  if (isNew && options.publishHybridKey !== false) {
    await import("../formats/hybrid-jwe.js");
  }
}
