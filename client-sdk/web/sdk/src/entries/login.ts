export { FieldError } from "../base/json.js";
export type { TrustOptions } from "../transport/address.js";
export { wrapAccessToken } from "../login/continued-token.js";
export { LoginError, type LoginFailure } from "../login/errors.js";
export { CustodianLogin, type FormerIssuer } from "../login/login-file.js";
export type { LoginStore, OpenIdUser, SavedLogins } from "../login/login-store.js";
export { type OpenIdOptions, OpenIdTokens, type TokenOptions } from "../login/open-id-tokens.js";
