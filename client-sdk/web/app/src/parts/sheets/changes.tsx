/** The questions before a recovery sheet is deleted or resumed. They stay open while a custodian is missing. */
import { type ReactNode, useState } from "react";
import { ProblemError } from "../../bridge/problem.js";
import type { Sheet } from "../../bridge/sheets.js";
import type { SheetChangeOutcome } from "../../engine/sheets/sheets.js";
import { engine } from "../../page/engine.js";
import { useFormats } from "../../page/formats.js";
import { useTexts } from "../../page/language.js";
import { FormDialog } from "../../ui/dialog.js";
import { Notice } from "../../ui/notice.js";
import { toast } from "../../ui/toast.js";
import { useSheetTitle } from "./use-sheet-title.js";

export interface SheetChange {
  readonly change: "delete" | "resume";
  readonly sheet: Sheet;
}

export function SheetDialog({ change, sheet, onClose }: SheetChange & { onClose: () => void }): ReactNode {
  const t = useTexts().sheets;
  const { list, duration } = useFormats();
  const which = useSheetTitle()(sheet);
  const [unfinished, setUnfinished] = useState<SheetChangeOutcome>();

  async function submit(): Promise<void> {
    setUnfinished(undefined);
    const outcome = await engine().sheets[change](sheet);
    if (outcome.missing.length > 0) {
      setUnfinished(outcome);
      throw ProblemError.of("cancelled");
    }
    if (change === "delete") {
      toast(t.deleted(which));
    }
  }
  return (
    <FormDialog title={t[`${change}Title`](which)} action={t[change]} isDangerous={change === "delete"} onSubmit={submit} onClose={onClose}>
      <p>{t[`${change}Effect`]}</p>
      {change === "delete" && sheet.successor && <p>{t.handOverFirst(sheet.successor)}</p>}
      {unfinished && (
        <Notice tone="warning" title={t.notEverywhere}>
          {unfinished.retryAfterMs ? t.onceADay(duration(unfinished.retryAfterMs)) : t.missing(list(unfinished.missing))}
        </Notice>
      )}
    </FormDialog>
  );
}
