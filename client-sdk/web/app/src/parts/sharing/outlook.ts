/** Decides what the card of a running share may promise. Pure. */
import type { Standing } from "../../engine/sharing/contacts.js";

/** `unchecked`: the vault has not said yet whether the reader is still there. */
export type Outlook = "running" | "unchecked" | "paused" | "gone" | "newKeys" | "unasked" | "waiting";

interface RunningShare {
  readonly isPaused: boolean;
  readonly isAnswer: boolean;
  readonly readings: readonly Date[];
}

export function outlookOf({ isPaused, isAnswer, readings }: RunningShare, reader: Standing | undefined): Outlook {
  if (isPaused) {
    return "paused";
  }
  if (reader?.account !== "same") {
    return reader?.account ?? "unchecked";
  }
  // A business reads its answers without adding the person. A reading shows that a contact has added them, whatever their program sends.
  const { waiting, takesOnlyAnswers } = reader;
  if (isAnswer || readings.some((time) => !waiting || time > waiting.since)) {
    return "running";
  }
  return takesOnlyAnswers ? "unasked" : waiting ? "waiting" : "running";
}
