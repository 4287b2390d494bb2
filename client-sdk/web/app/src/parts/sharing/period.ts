/** A share ends with a day of the person's time zone. Pure. */

/** The first moment after the day that is so many days from now. */
export function endAfter(days: number, now: Date): Date {
  return new Date(now.getFullYear(), now.getMonth(), now.getDate() + days + 1);
}

/** The first moment after a day such as `2027-01-31`. Undefined if the text is no such day, or the day is over. */
export function endOfDay(day: string, now: Date): Date | undefined {
  const end = endAfter(0, new Date(`${day}T12:00`));
  return /^\d{4}-\d\d-\d\d$/.test(day) && end > now ? end : undefined;
}

/** People read "until 31 January, 23:59" more easily than "until 1 February, 0:00". */
export function lastMoment(end: Date): number {
  return end.getTime() - 1;
}
