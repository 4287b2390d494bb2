export { FieldError } from "../base/json.js";
export type { TrustOptions } from "../transport/address.js";
export { wrapAccessToken } from "./continued-token.js";
export { LoginError, type LoginFailure } from "./errors.js";
export { CustodianLogin, type FormerIssuer } from "./login-file.js";
export type { LoginStore, OpenIdUser, SavedLogins } from "./login-store.js";
export { type OpenIdOptions, OpenIdTokens, type TokenOptions } from "./open-id-tokens.js";
