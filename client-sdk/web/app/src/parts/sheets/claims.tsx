/** Claims of the person's recovery sheets. They show on every screen after the sign-in, also before the vault is open. */
import type { ReactNode } from "react";
import { bannerOf, hasUnknownLoginOpening, isClaimed, type Sheet } from "../../bridge/sheets.js";
import { engine, useTopic } from "../../page/engine.js";
import { useFormats } from "../../page/formats.js";
import { useTexts } from "../../page/language.js";
import { useAction } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { useSheetTitle } from "./use-sheet-title.js";

/** Before the vault is open. */
export function SheetClaims(): ReactNode {
  const t = useTexts().sheetClaims;
  const { sheets = [], knownUses = [] } = useTopic("sheets") ?? {};
  return sheets.map((sheet) => {
    // The thief may have changed the secret, so this cannot wait for the key. A deleted sheet usually belongs to a replaced key.
    if (sheet.state !== "deleted" && sheet.holdsKey !== false && hasUnknownLoginOpening(sheet, knownUses)) {
      return (
        <Opened key={sheet.id} sheet={sheet} advice={t.unlockFirst}>
          <KnownButton sheet={sheet} />
        </Opened>
      );
    }
    return (isClaimed(sheet) || sheet.stop) && bannerOf(sheet, knownUses) && <Claim key={sheet.id} sheet={sheet} />;
  });
}

/** @param stopped Takes the place of the notice that the sheet is stopped everywhere. */
export function Claim({ sheet, stopped }: { sheet: Sheet; stopped?: ReactNode }): ReactNode {
  const t = useTexts().sheetClaims;
  const { dateAndTime, list } = useFormats();
  const which = useSheetTitle()(sheet);
  const { state, until, stop, evaluatedByToken, holdsKey } = sheet;
  // A Stop does not take back the key that the sheet has given.
  if (evaluatedByToken && holdsKey === undefined && state === "open" && !stop) {
    return <Opened sheet={sheet} advice={t.unlockFirst} />;
  }
  if (stop?.missing.length === 0) {
    return (
      stopped ?? (
        <Notice tone={evaluatedByToken ? "warning" : "good"} title={t.stopped(which)}>
          {evaluatedByToken ? `${t.used(dateAndTime(evaluatedByToken))} ${t.unlockFirst}` : t.safe}
        </Notice>
      )
    );
  }
  if (stop) {
    return (
      <>
        <Notice tone="warning" title={stop.isInEffect ? t.inEffect(which) : t.partly(which)}>
          {t.missing(list(stop.missing))}
        </Notice>
        {stop.isLoginEnded && <ProblemNotice problem={{ kind: "login.ended", detail: "" }} />}
      </>
    );
  }
  return (
    <Notice tone="danger" title={t.claimed(which)} actions={<StopButton sheet={sheet} look="danger" />}>
      {state === "waiting" && until ? t.opens(dateAndTime(until)) : t.open} {evaluatedByToken && t.used(dateAndTime(evaluatedByToken))}
    </Notice>
  );
}

/**
 * Somebody has got the key. The Stop stays on offer: one custodian may have invented the opening while the real wait runs.
 * @param children The buttons that help now.
 */
export function Opened({ sheet, advice, children }: { sheet: Sheet; advice: string; children?: ReactNode }): ReactNode {
  const t = useTexts().sheetClaims;
  const { dateAndTime, list } = useFormats();
  const which = useSheetTitle()(sheet);
  const { state, until, evaluatedByToken, evaluatedByLogin, stop } = sheet;
  const actions = (
    <>
      {children}
      {isClaimed(sheet) && !stop && <StopButton sheet={sheet} look="plain" />}
    </>
  );
  return (
    <Notice tone="danger" title={t.opened(which, state === "deleted")} actions={actions}>
      {evaluatedByToken && t.used(dateAndTime(evaluatedByToken))} {evaluatedByLogin && t.usedByLogin(dateAndTime(evaluatedByLogin))}{" "}
      {advice} {state === "waiting" && until && !stop && t.opens(dateAndTime(until))}{" "}
      {stop && stop.missing.length > 0 && t.missing(list(stop.missing))}
    </Notice>
  );
}

/** Ends the warning of the openings so far, in this browser. */
export function KnownButton({ sheet }: { sheet: Sheet }): ReactNode {
  const t = useTexts().sheetClaims;
  const { run } = useAction();
  const { claimIds = [], openingIds = [], loginOpeningIds = [], hasUnusedClaim } = sheet;
  const uses = [...(hasUnusedClaim ? [] : claimIds), ...openingIds, ...loginOpeningIds];
  return <Button onPress={() => run(() => engine().sheetWatch.noteUses(uses))}>{t.known}</Button>;
}

function StopButton({ sheet, look }: { sheet: Sheet; look: "danger" | "plain" }): ReactNode {
  const t = useTexts().sheetClaims;
  const { run, isRunning, problem } = useAction();
  return (
    <>
      <Button look={look} isPending={isRunning} onPress={() => run(() => engine().sheetWatch.stop(sheet))}>
        {t.stop}
      </Button>
      <ProblemNotice problem={problem} />
    </>
  );
}
