/** All that a person can see before their vault is open. The English catalogue defines which texts there are. */
export * from "./en/common.js";
export * from "./en/email.js";
export * from "./en/key-only.js";
export * from "./en/problems.js";
export * from "./en/rescue.js";
export * from "./en/secret.js";
export * from "./en/sheet-claims.js";
export * from "./en/sign-in.js";
export * from "./en/unlock.js";
