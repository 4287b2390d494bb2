export const MOVE_STEPS = ["withdraw", "addRoot", "deposit", "recover", "settle", "replaceKeys", "release"] as const;

export type MoveStep = (typeof MOVE_STEPS)[number];
