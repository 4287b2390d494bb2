/** What a tab keeps so that it stays unlocked over a reload (stay-unlocked.md). It opens nothing without the vault's half. */

const RECORD = "stay";
/** In `localStorage`: changes whenever the person locks all tabs. In `sessionStorage`: its value when the record was written. */
const LAST_LOCK = "last-lock";

export function tabRecord(): string | null {
  return sessionStorage.getItem(RECORD);
}

export function keepTabRecord(record: string): void {
  sessionStorage.setItem(RECORD, record);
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
