import { type ReactNode, useEffect, useState, useSyncExternalStore } from "react";
import { engine } from "../../page/engine.js";
import { useFormats } from "../../page/formats.js";
import { useTexts } from "../../page/language.js";
import { useBackgroundPolling } from "../../page/polling.js";
import { useRoute } from "../../page/route.js";
import { dropped, NOTHING } from "../../page/unsaved.js";
import { useAction, useOnce, useQuery } from "../../page/work.js";
import { Button, LinkButton } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { WhichFiles } from "../items/adding-files.js";
import { LostChanges } from "./lost-changes.js";

const REFRESH_MS = 5 * 60_000;

/** What the person must know on every screen. */
export function Banners(): ReactNode {
  return (
    <>
      <Refreshing />
      <NotStored />
      <OfCustody />
      <OfVault />
    </>
  );
}

/** Reads the changes of other devices now and then. It shows a device that is offline, a vault that fails, and an ended login. */
function Refreshing(): ReactNode {
  const [round, setRound] = useState(0);
  const { problem, retry } = useOnce(async () => round > 0 && engine().alerts.refresh(), String(round));
  useBackgroundPolling(async () => engine().alerts.checkLogin());
  useEffect(() => {
    const next = (): void => setRound((last) => (document.hidden ? last : last + 1));
    const ended = new AbortController();
    ["online", "offline"].forEach((name) => addEventListener(name, next, { signal: ended.signal }));
    document.addEventListener("visibilitychange", next, { signal: ended.signal });
    const timer = setInterval(next, REFRESH_MS);
    return () => {
      ended.abort();
      clearInterval(timer);
    };
  }, []);
  const { problems, problemNotice } = useTexts();
  return problem?.kind === "offline" ? (
    <Notice tone="warning" title={problems.offline[0]}>
      {problemNotice.untilOnline}
    </Notice>
  ) : (
    <ProblemNotice problem={problem} onRetry={retry} />
  );
}

function NotStored(): ReactNode {
  const t = useTexts().banners;
  const { files, names, hasDraft } = useSyncExternalStore(dropped.subscribe, dropped.get);
  const title = [files > 0 && t.notStored(files), hasDraft && t.notSaved].filter(Boolean).join(". ");
  return (
    title && (
      <Notice tone="warning" title={title} actions={<Button onPress={() => dropped.set(NOTHING)}>{t.understood}</Button>}>
        {t.notStoredAdvice}
        {names.length > 0 && <WhichFiles paths={names} />}
      </Notice>
    )
  );
}

function OfCustody(): ReactNode {
  const t = useTexts().banners;
  const { list } = useFormats();
  const { foreignAttempts = 0, liars = [] } = useOnce(() => engine().alerts.ofCustody()).data ?? {};
  const [seen, setSeen] = useState({ attempts: false, liars: false });
  return (
    <>
      {foreignAttempts > 0 && !seen.attempts && (
        <Notice
          tone="warning"
          title={t.foreign(foreignAttempts)}
          actions={
            <>
              <LinkButton href="#/activity">{t.seeActivity}</LinkButton>
              <Button onPress={() => setSeen({ ...seen, attempts: true })}>{t.itWasMe}</Button>
            </>
          }
        >
          {t.foreignAdvice}
        </Notice>
      )}
      {liars.length > 0 && !seen.liars && (
        <Notice
          tone="warning"
          title={t.liars(list(liars))}
          actions={<Button onPress={() => setSeen({ ...seen, liars: true })}>{t.understood}</Button>}
        >
          {t.liarsAdvice}
        </Notice>
      )}
    </>
  );
}

function OfVault(): ReactNode {
  const t = useTexts().banners;
  const { date } = useFormats();
  const { resetTime, isPaused, hasPausedShares, lost } = useQuery(() => engine().alerts.ofVault()).data ?? {};
  const { run, isRunning, problem } = useAction();
  const cancel = (
    <Button isPending={isRunning} onPress={() => run(() => engine().alerts.cancelReset())}>
      {t.cancelReset}
    </Button>
  );
  return (
    <>
      {resetTime && (
        <Notice tone="danger" title={t.reset} actions={cancel}>
          {t.resetAdvice(date(resetTime))}
        </Notice>
      )}
      <ProblemNotice problem={problem} />
      {lost && <LostChanges {...lost} />}
      {isPaused && (
        <Notice tone="warning" title={t.paused} actions={hasPausedShares && <ResumeSharing />}>
          {hasPausedShares && `${t.pausedShares} `}
          {t.pausedAdvice}
        </Notice>
      )}
    </>
  );
}

/** The button appears only above the list of shares, so that nobody resumes shares that they have not seen. */
function ResumeSharing(): ReactNode {
  const t = useTexts().banners;
  const { run, isRunning, problem } = useAction();
  return useRoute().join("/") === "shared" ? (
    <>
      <Button isPending={isRunning} onPress={() => run(() => engine().alerts.confirmShares())}>
        {t.resumeSharing}
      </Button>
      <ProblemNotice problem={problem} />
    </>
  ) : (
    <LinkButton href="#/shared">{t.checkShares}</LinkButton>
  );
}
