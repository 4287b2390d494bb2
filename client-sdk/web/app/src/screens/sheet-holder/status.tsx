/** The screens of a sheet whose key is not back yet. */
import { BellRing, CalendarPlus, CircleCheck, DoorOpen, Eye, Hourglass, MonitorOff, OctagonPause, ScrollText } from "lucide-react";
import { type ReactNode, useEffect, useState } from "react";
import type { HeldSheetStatus } from "../../bridge/held-sheet.js";
import { type Problem, problemOf } from "../../bridge/problem.js";
import { calendarOf } from "../../page/calendar.js";
import { download } from "../../page/download.js";
import { engine } from "../../page/engine.js";
import { useFormats } from "../../page/formats.js";
import { useTexts } from "../../page/language.js";
import { appAddress } from "../../page/login.js";
import { SHEET_ROUTE } from "../../page/sheet-route.js";
import { useSite } from "../../page/site.js";
import { Button } from "../../ui/button.js";
import { Gate, Points } from "../../ui/gate.js";
import { Notice } from "../../ui/notice.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { LeaveButton, ActionButton } from "./buttons.js";
import { SignInFirst } from "./sign-in-first.js";

/** The shortest and the longest pause between two looks at a waiting sheet. */
const PAUSE_MS = { least: 3000, most: 60_000 };

export function Idle({ sheet: { kind, waitMs, created, margin, silent } }: { sheet: HeldSheetStatus }): ReactNode {
  const t = useTexts().sheetIdle;
  const { date, duration } = useFormats();
  const { name, vault } = useSite().settings;
  return (
    <Gate icon={CircleCheck} tone="good" title={t.title} lead={`${t.what(name, !!vault)} ${created ? t.made[kind](date(created)) : ""}`}>
      <Points
        points={[
          [Hourglass, t.wait(duration(waitMs))],
          [BellRing, t.told],
          [Eye, vault ? t.read : t.key],
        ]}
      />
      {margin <= silent.length && <Notice isLive={false} tone="warning" title={t.worn} />}
      <ActionButton label={t.start} work={() => engine().heldSheet.claim()} />
      <p className="muted small centred">{t.nothingYet}</p>
      {kind === "drawer" && <SignInFirst why={t.own} />}
      <LeaveButton />
    </Gate>
  );
}

export function Waiting({ sheet: { kind, until, unclaimed, silent } }: { sheet: HeldSheetStatus }): ReactNode {
  const { sheetWaiting: t, sheetIdle } = useTexts();
  const { dateAndTime, list } = useFormats();
  const problem = useLooking(until?.getTime() ?? 0);
  const claimAgain = <ActionButton look="plain" label={t.claimAgain} work={() => engine().heldSheet.claim()} />;
  return (
    <Gate icon={Hourglass} title={t.title} lead={t.lead}>
      {until && (
        <p className="opens">
          <span className="muted small">{t.opens}</span> <strong>{dateAndTime(until)}</strong>
        </p>
      )}
      {until && <AddToCalendar start={until} />}
      <Points
        points={[
          [MonitorOff, t.close],
          [ScrollText, t.comeBack],
        ]}
      />
      {unclaimed.length > 0 && (
        <Notice tone="warning" title={t.unclaimed(list(unclaimed))} actions={claimAgain}>
          {t.unclaimedAdvice}
        </Notice>
      )}
      {silent.length > 0 && <Notice title={t.silent(list(silent))}>{t.silentAdvice}</Notice>}
      <ProblemNotice problem={problem} />
      {kind === "drawer" && <SignInFirst why={sheetIdle.own} />}
      <LeaveButton />
    </Gate>
  );
}

function AddToCalendar({ start }: { start: Date }): ReactNode {
  const t = useTexts().sheetWaiting;
  const { settings } = useSite();
  const address = appAddress(settings) + SHEET_ROUTE;
  const save = (): void => download(calendarOf(t.event(settings.name), t.eventAdvice(address), start), t.eventFile);
  return (
    <Button look="primary" icon={CalendarPlus} onPress={save}>
      {t.calendar}
    </Button>
  );
}

export function Ready({ sheet: { name, until, isOwn, margin, silent } }: { sheet: HeldSheetStatus }): ReactNode {
  const t = useTexts().sheetReady;
  const { dateAndTime } = useFormats();
  const { vault } = useSite().settings;
  return (
    <Gate icon={DoorOpen} tone="good" title={isOwn ? t.own : t.title} lead={isOwn ? t.ownLead : vault ? t.read : t.key}>
      {name === "open" && until && <p>{t.until(dateAndTime(until))}</p>}
      {isOwn && margin <= silent.length && <Notice isLive={false} tone="warning" title={t.worn} />}
      <ActionButton label={t.open} work={() => engine().heldSheet.open()} />
      <p className="muted small centred">{isOwn ? t.ownTold : t.told}</p>
      {vault && <SignInFirst why={t.signIn} />}
      <LeaveButton />
    </Gate>
  );
}

export function Stopped({ sheet: { isOwn } }: { sheet: HeldSheetStatus }): ReactNode {
  const { sheetStopped: t, sheets } = useTexts();
  const { duration } = useFormats();
  const [delayMs, setDelayMs] = useState<number>();
  return (
    <Gate icon={OctagonPause} tone="warning" title={t.title} lead={isOwn ? t.own : t.lead}>
      {delayMs !== undefined && <Notice tone="warning">{sheets.onceADay(duration(delayMs))}</Notice>}
      {isOwn ? (
        <ActionButton label={t.resume} work={() => engine().heldSheet.resume().then(setDelayMs)} />
      ) : (
        <>
          <p>{t.keep}</p>
          <ActionButton look="plain" label={t.again} work={() => engine().heldSheet.look()} />
          <SignInFirst why={t.signIn} />
        </>
      )}
      <LeaveButton />
    </Gate>
  );
}

/**
 * Asks the custodians again and again, and at once when the person or the network is back. Returns why the last look failed.
 * @param due When the sheet should open. This device's clock only sets the pace: the custodians decide.
 */
function useLooking(due: number): Problem | undefined {
  const [last, setLast] = useState<{ problem?: Problem }>({});
  useEffect(() => {
    const ended = new AbortController();
    function look(): void {
      ended.abort();
      engine()
        .heldSheet.look()
        .then(
          () => setLast({}),
          (thrown: unknown) => setLast({ problem: problemOf(thrown) }),
        );
    }
    const pause = Math.min(PAUSE_MS.most, Math.max(PAUSE_MS.least, Math.abs(due - Date.now())));
    const timer = setTimeout(look, pause);
    ended.signal.addEventListener("abort", () => clearTimeout(timer));
    ["online", "focus"].forEach((name) => addEventListener(name, look, { signal: ended.signal }));
    return () => ended.abort();
  }, [due, last]);
  return last.problem;
}
