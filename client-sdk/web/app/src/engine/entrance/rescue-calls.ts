/** What a rescue needs of the vault's code. It loads late. The bundler could not split a dynamic import of a whole entry point. */
export { lockOut } from "@custodian/client/new-key";
export { VaultClient } from "@custodian/client/vault";
