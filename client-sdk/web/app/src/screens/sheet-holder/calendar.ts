/** A calendar file with one event (RFC 5545). Calendars are synced and shared, so an event must have nothing secret. */

const LINE_BYTES = 75;

export function calendarOf(title: string, description: string, start: Date): string {
  const lines = [
    ["BEGIN:VCALENDAR", "VERSION:2.0", "PRODID:-//Custodian//Web app//EN"],
    ["BEGIN:VEVENT", `UID:${crypto.randomUUID()}`, `DTSTAMP:${timeOf(new Date())}`, `DTSTART:${timeOf(start)}`, "DURATION:PT30M"],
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
