import { readFileSync } from "node:fs";

/** The memory of these processes that no file backs, in MiB. One that has ended has none. */
export function memoryOf(processes: readonly { id: number }[]): number {
  return processes.reduce((sum, { id }) => sum + kibOf(id), 0) / 1024;
}

function kibOf(id: number): number {
  try {
    return Number(/RssAnon:\s*(\d+)/.exec(readFileSync(`/proc/${id}/status`, "utf8"))?.[1] ?? 0);
  } catch {
    return 0;
  }
}
