/** Claims of the person's recovery sheets. They show on every screen after the sign-in, also before the vault is open. */
import type { ReactNode } from "react";
import { isClaimed, type Sheet } from "../../bridge/sheets.js";
import { engine, useTopic } from "../../page/engine.js";
import { useFormats } from "../../page/formats.js";
import { useTexts } from "../../page/language.js";
import { useAction } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";
import { ProblemNotice } from "../../ui/problem-notice.js";

/** @param stopped Takes the place of the news that a sheet is stopped everywhere. */
export function SheetClaims({ stopped }: { stopped?: (sheet: Sheet) => ReactNode }): ReactNode {
  return useTopic("sheets")
    ?.sheets.filter((sheet) => isClaimed(sheet) || sheet.stop)
    .map((sheet) => <Claim key={sheet.id} sheet={sheet} stopped={stopped} />);
}

function Claim({ sheet, stopped }: { sheet: Sheet; stopped: ((sheet: Sheet) => ReactNode) | undefined }): ReactNode {
  const t = useTexts().sheetClaims;
  const { dateAndTime, list } = useFormats();
  const { run, isRunning, problem } = useAction();
  const { number, state, until, stop, evaluatedByToken } = sheet;
  if (stop?.missing.length === 0) {
    return stopped ? (
      stopped(sheet)
    ) : (
      <Notice tone={evaluatedByToken ? "warning" : "good"} title={t.stopped(number)}>
        {evaluatedByToken ? t.used(dateAndTime(evaluatedByToken)) : t.safe}
      </Notice>
    );
  }
  if (stop) {
    return (
      <>
        <Notice tone="warning" title={stop.isInEffect ? t.inEffect(number) : t.partly(number)}>
          {t.missing(list(stop.missing))}
        </Notice>
        {stop.isLoginEnded && <ProblemNotice problem={{ kind: "login.ended", detail: "" }} />}
      </>
    );
  }
  const button = (
    <Button look="danger" isPending={isRunning} onPress={() => run(() => engine().sheetWatch.stop(sheet))}>
      {t.stop}
    </Button>
  );
  return (
    <>
      <Notice tone="danger" title={t.claimed(number)} actions={button}>
        {state === "waiting" && until ? t.opens(dateAndTime(until)) : t.open} {evaluatedByToken && t.used(dateAndTime(evaluatedByToken))}
      </Notice>
      <ProblemNotice problem={problem} />
    </>
  );
}
