/** A calendar file with one event (RFC 5545). Calendars are synced and shared, so an event must have nothing secret. */

const LINE_BYTES = 75;

export function calendarOf(title: string, description: string, start: Date): string {
  return fileOf(title, description, start, [`UID:${crypto.randomUUID()}`]);
}

/**
 * An event that first comes three months from now, and then repeats each quarter.
 * @param uid Must be the same each time, so that a calendar recognises the event if somebody imports it twice.
 */
export function quarterlyCalendarOf(title: string, description: string, uid: string, now: Date): string {
  const start = new Date(now);
  // A calendar skips the months that lack the event's day (section 3.3.10).
  start.setUTCMonth(now.getUTCMonth() + 3, Math.min(now.getUTCDate(), 28));
  return fileOf(title, description, start, [`UID:${textOf(uid)}`, "RRULE:FREQ=MONTHLY;INTERVAL=3"]);
}

function fileOf(title: string, description: string, start: Date, properties: readonly string[]): string {
  const lines = [
    ["BEGIN:VCALENDAR", "VERSION:2.0", "PRODID:-//Custodian//Web app//EN"],
    ["BEGIN:VEVENT", ...properties, `DTSTAMP:${timeOf(new Date())}`, `DTSTART:${timeOf(start)}`, "DURATION:PT30M"],
    [`SUMMARY:${textOf(title)}`, `DESCRIPTION:${textOf(description)}`],
    ["BEGIN:VALARM", "ACTION:DISPLAY", "TRIGGER:PT0S", `DESCRIPTION:${textOf(title)}`, "END:VALARM"],
    ["END:VEVENT", "END:VCALENDAR"],
  ];
  return lines.flat().map(folded).join("");
}

function timeOf(time: Date): string {
  return time.toISOString().replace(/[-:]|\.\d+/g, "");
}

/** Section 3.3.11. A line break would let the text add properties. */
function textOf(text: string): string {
  return text.replace(/[\\;,]/g, "\\$&").replace(/[\p{Cc}\u2028\u2029]+/gu, " ");
}

/** Section 3.1. It never splits the bytes of a character. */
function folded(line: string): string {
  const { read } = new TextEncoder().encodeInto(line, new Uint8Array(LINE_BYTES));
  return `${line.slice(0, read)}\r\n${read < line.length ? folded(` ${line.slice(read)}`) : ""}`;
}
