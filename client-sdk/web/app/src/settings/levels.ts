/** Who holds a person's key. Each level trusts less than the one before it. */
export const LEVELS = ["service", "custodians", "own"] as const;

export type Level = (typeof LEVELS)[number];

/** The levels to which a person can move. */
export function levelsAbove(level: Level, offered: readonly Level[]): Level[] {
  return LEVELS.slice(LEVELS.indexOf(level) + 1).filter((above) => offered.includes(above));
}
