/** The first screen does not wait for this code. */
export { openRoot } from "@custodian/client/passkey";
