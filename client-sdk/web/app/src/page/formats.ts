import { useLocale } from "./language.js";

export interface Formats {
  /** Such as `26 December 2026`. */
  readonly date: (time: Date | number) => string;
  readonly dateAndTime: (time: Date | number) => string;
  readonly timeOfDay: (time: Date | number) => string;
  /** Such as `1.2 MB`. */
  readonly size: (bytes: number) => string;
  /** Such as `3 minutes`, rounded up. */
  readonly duration: (ms: number) => string;
  /** The same, rounded to the nearest unit. */
  readonly roughDuration: (ms: number) => string;
  readonly number: (value: number) => string;
  /** Such as `A, B and C`. */
  readonly list: (words: readonly string[]) => string;
}

const SIZES = ["byte", "kilobyte", "megabyte", "gigabyte", "terabyte"];

/** A unit is used from twice its length on, so that rounding up adds at most a half. */
const DURATIONS = [
  ["day", 86_400_000],
  ["hour", 3_600_000],
  ["minute", 60_000],
] as const;

export function formatsOf(locale: string): Formats {
  const times = (options: Intl.DateTimeFormatOptions): ((time: Date | number) => string) => {
    const format = new Intl.DateTimeFormat(locale, options);
    // Others choose some of the times, and one that is out of range must not end the screen.
    return (time) => (Number.isNaN(new Date(time).getTime()) ? "?" : format.format(time));
  };
  const durations = (round: (units: number) => number) => (ms: number) => {
    const [unit, length] = DURATIONS.find(([, length]) => ms >= 2 * length) ?? ["second", 1000];
    return round(ms / length).toLocaleString(locale, { style: "unit", unit, unitDisplay: "long" });
  };
  const sizes = SIZES.map(
    (unit, at) => new Intl.NumberFormat(locale, { style: "unit", unit, unitDisplay: at ? "short" : "long", maximumFractionDigits: 1 }),
  );
  return {
    date: times({ dateStyle: "long" }),
    dateAndTime: times({ dateStyle: "medium", timeStyle: "short" }),
    timeOfDay: times({ timeStyle: "short" }),
    size(bytes) {
      const at = Math.min(SIZES.length - 1, Math.floor(Math.log10(Math.max(1, bytes)) / 3));
      return sizes[at]?.format(bytes / 1000 ** at) ?? "";
    },
    duration: durations(Math.ceil),
    roughDuration: durations(Math.round),
    number: (value) => value.toLocaleString(locale),
    list: (words) => new Intl.ListFormat(locale).format(words),
  };
}

/** A set of formats is slow to make, so all components share one for each locale. */
const byLocale = new Map<string, Formats>();

export function useFormats(): Formats {
  const locale = useLocale();
  const formats = byLocale.get(locale) ?? formatsOf(locale);
  byLocale.set(locale, formats);
  return formats;
}
