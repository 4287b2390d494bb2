/** The account, with the errors and types that its calls use. The other entry points have the rest. */
export * from "./account.js";
export * from "./custody.js";
