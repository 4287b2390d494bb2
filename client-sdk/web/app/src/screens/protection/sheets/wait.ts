import { useLocale } from "../../../page/language.js";

const UNITS = [
  ["day", 86_400_000],
  ["hour", 3_600_000],
  ["minute", 60_000],
] as const;

/** Gives a function that names a sheet's wait exactly, such as `1 day`. */
export function useWaitName(): (ms: number) => string {
  const locale = useLocale();
  return (ms) => {
    const [unit, length] = UNITS.find(([, length]) => ms % length === 0) ?? ["second", 1000];
    return (ms / length).toLocaleString(locale, { style: "unit", unit, unitDisplay: "long" });
  };
}
