/** A dynamic import of the whole entry point would keep the bundler from splitting it. */
export { VaultClient } from "@custodian/client/vault";
