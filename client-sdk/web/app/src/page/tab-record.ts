/** What a tab keeps so that it stays unlocked over a reload (stay-unlocked.md). It opens nothing without the vault's half. */

const RECORD = "stay";
/** In `localStorage`: changes whenever the person locks all tabs. In `sessionStorage`: its value when the record was written. */
const LAST_LOCK = "last-lock";
/** The time of the last input, in Unix ms. */
const LAST_INPUT = "last-input";
/** The name of the Web Lock that the record's page holds while it lives, or {@link LEFT}. */
const PAGE = "stay-page";
const LEFT = "left";

let page: string | undefined;
let lastInput: number | undefined;

/**
 * Call it once, before the record is used. A browser also gives the `sessionStorage` to a duplicate of the tab, and to a closed tab that
 * somebody reopens. A page that a phone has dropped from memory gets no `pagehide`, so its record stays.
 */
export async function inheritTabRecord(): Promise<void> {
  const former = sessionStorage.getItem(PAGE);
  if (former === LEFT && navigationType() !== "reload") {
    // The record is now overdue, so the worker ends it at the vault.
    noteLastInput(0);
  } else if (former && (await navigator.locks.query()).held?.some(({ name }) => name === former)) {
    // The vault's half belongs to the original tab, and stays.
    takeTabRecord();
  }
  if (tabRecord()) {
    claimTabRecord();
  }
}

function claimTabRecord(): void {
  if (!page) {
    page = crypto.randomUUID();
    void navigator.locks.request(page, () => new Promise(() => undefined));
    addEventListener("pagehide", ({ persisted }) => persisted || sessionStorage.setItem(PAGE, LEFT));
    sessionStorage.setItem(PAGE, page);
  }
}

export function navigationType(): NavigationTimingType | undefined {
  return (performance.getEntriesByType("navigation") as PerformanceNavigationTiming[])[0]?.type;
}

/** A tab without a record stores nothing: the holder of a recovery sheet must leave no trace. */
export function noteLastInput(time: number): void {
  lastInput = time;
  if (tabRecord()) {
    sessionStorage.setItem(LAST_INPUT, `${time}`);
  }
}

/** A record that was stored without this time counts from now. */
export function notedLastInput(): number {
  return Number(sessionStorage.getItem(LAST_INPUT) ?? Date.now());
}

export function tabRecord(): string | null {
  return sessionStorage.getItem(RECORD);
}

export function keepTabRecord(record: string): void {
  claimTabRecord();
  sessionStorage.setItem(RECORD, record);
  noteLastInput(lastInput ?? notedLastInput());
  sessionStorage.setItem(LAST_LOCK, localStorage.getItem(LAST_LOCK) ?? "");
}

export function takeTabRecord(): string | null {
  const record = tabRecord();
  sessionStorage.removeItem(RECORD);
  return record;
}

/** A tab that the browser has put to sleep hears no message. It finds this note when it loads again. */
export function noteLockOfAllTabs(): void {
  localStorage.setItem(LAST_LOCK, `${Date.now()}`);
}

export function hasMissedLock(): boolean {
  return sessionStorage.getItem(LAST_LOCK) !== (localStorage.getItem(LAST_LOCK) ?? "");
}
