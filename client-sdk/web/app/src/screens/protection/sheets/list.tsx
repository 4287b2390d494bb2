import { FileText, Plus } from "lucide-react";
import { type ReactNode, useState } from "react";
import { bannerOf, isClaimed, liveSheets, type Sheet, type SheetOverview } from "../../../bridge/sheets.js";
import { engine, useTopic } from "../../../page/engine.js";
import { useFormats } from "../../../page/formats.js";
import { useTexts } from "../../../page/language.js";
import { go } from "../../../page/route.js";
import { useAction, useOnce } from "../../../page/work.js";
import { type SheetChange, SheetDialog } from "../../../parts/sheets/changes.js";
import { useSheetTitle } from "../../../parts/sheets/use-sheet-title.js";
import { Button, LinkButton } from "../../../ui/button.js";
import { Badge, Notice, type Tone } from "../../../ui/notice.js";
import { Loaded, ProblemNotice } from "../../../ui/problem-notice.js";
import { Empty, Row, Rows, Screen } from "../../../ui/screen.js";
import "./sheets.css";
import { useWaitName } from "./wait.js";

const TONES: Record<Sheet["state"], Tone | undefined> = {
  idle: "good",
  waiting: "danger",
  open: "danger",
  stopped: undefined,
  deleted: undefined,
};

export function SheetList(): ReactNode {
  const { sheets: t, task } = useTexts();
  const look = useOnce(() => engine().sheets.tidy());
  const overview = useTopic("sheets");
  const [asked, setAsked] = useState<SheetChange>();
  const make = (
    <LinkButton look="primary" icon={Plus} href="#/protection/new-sheet">
      {t.make}
    </LinkButton>
  );
  return (
    <Screen title={t.title} lead={t.lead} back={{ href: "#/protection", label: task.back }}>
      <Loaded query={{ ...look, data: overview }}>
        {(read) => (
          <>
            <SilentCustodians overview={read} />
            {liveSheets(read).length > 0 && <ProblemNotice problem={read.vaultProblem} note={t.passesUnknown} onRetry={look.retry} />}
            {read.sheets.length > 0 ? (
              <div className="sheets stack">
                <Rows>
                  {read.sheets.map((sheet) => (
                    <SheetRow key={sheet.id} sheet={sheet} onAsk={(change) => setAsked({ change, sheet })} />
                  ))}
                </Rows>
                <div className="actions">{make}</div>
              </div>
            ) : (
              read.canMake && (
                <Empty icon={FileText} title={t.none} actions={make}>
                  {t.noneWhy}
                </Empty>
              )
            )}
          </>
        )}
      </Loaded>
      {asked && <SheetDialog {...asked} onClose={() => setAsked(undefined)} />}
    </Screen>
  );
}

/** Says which custodians have not answered, and asks them again. */
export function SilentCustodians({ overview: { silent, canMake, isLoginEnded } }: { overview: SheetOverview }): ReactNode {
  const t = useTexts().sheets;
  const { list } = useFormats();
  const { run, isRunning } = useAction();
  const retry = (): void => run(() => engine().sheetWatch.look());
  if (isLoginEnded) {
    return <ProblemNotice problem={{ kind: "login.ended", detail: "" }} onRetry={retry} />;
  }
  const button = (
    <Button isPending={isRunning} onPress={retry}>
      {t.retry}
    </Button>
  );
  return (
    silent.length > 0 && (
      <Notice tone="warning" title={t.silent(list(silent))} actions={button}>
        {t.incomplete} {!canMake && t.needsAll}
      </Notice>
    )
  );
}

function SheetRow({ sheet, onAsk }: { sheet: Sheet; onAsk: (change: SheetChange["change"]) => void }): ReactNode {
  const { sheets: t, sheetNames } = useTexts();
  const { date } = useFormats();
  const waitName = useWaitName();
  const { run, isRunning, problem } = useAction();
  const { number, state, kind, created, waitMs, holdsKey, shouldBeReplaced, successor } = sheet;
  const name = (state === "deleted" ? t.former : sheetNames.name)(useSheetTitle()(sheet));
  const isSplit = sheet.onlyStoppedAt.length > 0;
  const split = sheet.isStoppedInEffect ? t.inEffect : t.partly;
  const isOpened = bannerOf(sheet, useTopic("sheets")?.knownUses ?? []) === "opened";
  const usual: [string, Tone | undefined] =
    state !== "idle" || (sheet.canBeHeld && !isSplit && !sheet.lacksPass)
      ? [t.states[state], TONES[state]]
      : [isSplit ? split : sheet.canBeHeld ? t.noPass : t.broken, "warning"];
  const [label, tone] = isOpened && state === "idle" ? ([t.wasOpened, "danger"] as const) : usual;
  const button = (text: string, onPress: () => void, isPending = false): ReactNode => (
    <Button aria-label={`${text}: ${name}`} isPending={isPending} onPress={onPress}>
      {text}
    </Button>
  );
  const title = (
    <>
      {kind && !sheet.label ? `${name}: ${sheetNames.kinds[kind]}` : name} <Badge tone={tone}>{label}</Badge>
    </>
  );
  const detail = (
    <>
      <p>
        {[sheet.label && kind && sheetNames.kinds[kind], created && sheetNames.made(date(created)), waitMs && t.wait(waitName(waitMs))]
          .filter(Boolean)
          .join(" · ")}
      </p>
      <Remarks sheet={sheet} />
      {state !== "deleted" && (
        <div className="actions">
          {sheet.lacksPass && button(t.repair, () => run(() => engine().sheets.tidy()), isRunning)}
          {successor && button(t.handedOver, () => onAsk("delete"))}
          {holdsKey && shouldBeReplaced && button(t.printSuccessor, () => go(`/protection/new-sheet/${number}`))}
          {state !== "stopped" && button(isSplit ? t.stopAll : t.stop, () => run(() => engine().sheetWatch.stop(sheet)), isRunning)}
          {(state === "stopped" || isSplit) && button(t.resume, () => onAsk("resume"))}
          {holdsKey && button(t.delete, () => onAsk("delete"))}
        </div>
      )}
      <ProblemNotice problem={problem} />
    </>
  );
  return <Row icon={FileText} tone={isOpened || isClaimed(sheet) ? "danger" : undefined} title={title} detail={detail} />;
}

function Remarks({ sheet }: { sheet: Sheet }): ReactNode {
  const t = useTexts().sheets;
  const { dateAndTime, list } = useFormats();
  const { state, until, evaluatedByToken, evaluatedByLogin, holdsKey, onlyStoppedAt, lackingAt, canBeHeld, shouldBeReplaced } = sheet;
  const { notStoppedAt, unknownNodes, margin, successor } = sheet;
  const isLive = state !== "deleted";
  const remarks = [
    isClaimed(sheet) && until && (state === "waiting" ? t.opens : t.closes)(dateAndTime(until)),
    evaluatedByToken && t.opened(dateAndTime(evaluatedByToken)),
    evaluatedByLogin && t.openedByLogin(dateAndTime(evaluatedByLogin)),
    sheet.lacksPass && t.noPassWhy,
    isLive && holdsKey === false && t.otherKey,
    isLive && onlyStoppedAt.length > 0 && notStoppedAt.length > 0 && t.notStoppedAt(list(notStoppedAt)),
    isLive && lackingAt.length > 0 && t.lackingAt(list(lackingAt)),
    unknownNodes.length > 0 ? t.unknownNodes(list(unknownNodes)) : isLive && !canBeHeld && t.tooFew,
    margin === 0 && !(holdsKey && shouldBeReplaced) && t.noMargin,
    holdsKey && shouldBeReplaced && (successor ? t.handOverFirst(successor) : canBeHeld && t.replace),
  ];
  return remarks.map(
    (remark) =>
      remark && (
        <p key={remark} className="remark">
          {remark}
        </p>
      ),
  );
}
