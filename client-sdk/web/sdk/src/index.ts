/** The account, with the errors and types that its calls use. The other entry points have the rest. */
export * from "./account/index.js";
export * from "./custody/index.js";
