/** The size of this run, as `Effort` of the C# tests has it. */
export const IS_FULL = process.env.TESTS_EFFORT === "full";
export const IS_LONG = IS_FULL || process.env.TESTS_EFFORT === "long";
export const SEED = Number(process.env.TESTS_SEED ?? 1);

/** Every third case, or all with `--full`. Three consecutive seeds cover all cases. */
export const turn = <T>(cases: readonly T[]): T[] => cases.filter((_, at) => IS_FULL || at % 3 === SEED % 3);
