import {
  Eye,
  FilePlus,
  FileText,
  Fingerprint,
  History,
  KeyRound,
  LockKeyholeOpen,
  type LucideIcon,
  RefreshCw,
  Share2,
  ShieldOff,
  Trash2,
  TriangleAlert,
} from "lucide-react";
import { type ReactNode, useState } from "react";
import type { ActivityView } from "../../engine/activity/activity.js";
import type { Entry, EntryKind } from "../../engine/activity/entries.js";
import { engine, useTopic } from "../../page/engine.js";
import { useFormats } from "../../page/formats.js";
import { useTexts } from "../../page/language.js";
import { useOnce } from "../../page/work.js";
import { shortLine } from "../../parts/sharing/foreign-text.js";
import { useRecordWords } from "../../parts/sharing/record-words.js";
import { useSheetTitle } from "../../parts/sheets/use-sheet-title.js";
import { Button } from "../../ui/button.js";
import { Notice, type Tone } from "../../ui/notice.js";
import { Loaded, ProblemNotice } from "../../ui/problem-notice.js";
import { Empty, Row, Rows, Screen, Section } from "../../ui/screen.js";
import "./activity.css";

const AT_ONCE = 100;

const LOOKS: Partial<Record<EntryKind, readonly [LucideIcon, Tone?]>> = {
  "key.attempt": [TriangleAlert, "warning"],
  "key.recovered": [LockKeyholeOpen],
  "service.attempt": [TriangleAlert, "warning"],
  "service.recovered": [LockKeyholeOpen],
  "key.destroyedByOperator": [TriangleAlert, "danger"],
  "vault.put": [FilePlus],
  "vault.removed": [Trash2],
  "vault.granted": [Share2],
  "vault.withdrawn": [ShieldOff],
  "vault.read": [Eye],
  "vault.readByMe": [Eye],
  "vault.passkey": [Fingerprint],
  "sheet.made": [FileText],
  "sheet.claimed": [TriangleAlert, "danger"],
  "sheet.openedByToken": [TriangleAlert, "danger"],
  "sheet.openedByLogin": [LockKeyholeOpen, "warning"],
  "sheet.stopped": [ShieldOff],
  "sheet.resumed": [FileText],
  "sheet.deleted": [Trash2],
  "sheet.destroyedByOperator": [TriangleAlert, "danger"],
  "sheet.opened": [FileText, "warning"],
  "sheet.read": [Eye, "warning"],
  "vault.resetAsked": [TriangleAlert, "danger"],
  "vault.setAside": [TriangleAlert, "danger"],
  "operator.suspended": [TriangleAlert, "warning"],
  "operator.resumed": [LockKeyholeOpen],
  "operator.shown": [Eye],
  "operator.destroyed": [TriangleAlert, "danger"],
};

export function Activity(): ReactNode {
  const t = useTexts().activity;
  const [round, setRound] = useState(0);
  const story = useOnce(() => engine().activity.read(), String(round));
  const refresh = (
    <Button icon={RefreshCw} onPress={() => setRound(round + 1)}>
      {t.refresh}
    </Button>
  );
  return (
    <Screen title={t.title} lead={t.lead} actions={refresh}>
      <Loaded query={story}>
        {(read) => (
          <>
            <ProblemNotice problem={read.problem} />
            <Verification story={read} />
            <Days story={read} />
          </>
        )}
      </Loaded>
    </Screen>
  );
}

/** It vouches for the list, and not for what the list tells. So it is never green. */
function Verification({ story: { custodians, sheets, isVaultSigned } }: { story: ActivityView }): ReactNode {
  const t = useTexts().activity;
  const { list } = useFormats();
  const level = useTopic("level");
  const isKeySigned = custodians ? custodians.signed === custodians.all : level === "own";
  const lacksSheets = sheets?.isSigned === false;
  const isWhole = isVaultSigned && isKeySigned && !lacksSheets;
  return (
    <Notice isLive tone={isWhole ? "info" : "warning"} title={isWhole ? t.verified : t.partly}>
      {custodians && (level === "service" ? t.signedByService : t.signed)(custodians.signed, custodians.all)}{" "}
      {isVaultSigned ? (custodians ? t.vaultSigned : t.onlyVaultSigned) : t.vaultUnsigned} {isKeySigned && lacksSheets && t.sheetsUnsigned}{" "}
      {custodians && custodians.silent.length > 0 && t.silent(list(custodians.silent))}{" "}
      {custodians && custodians.faulty.length > 0 && t.faulty(list(custodians.faulty))}
    </Notice>
  );
}

function Days({ story: { entries, custodians, sheets, isCutOff, problem } }: { story: ActivityView }): ReactNode {
  const t = useTexts().activity;
  const { date } = useFormats();
  const [count, setCount] = useState(AT_ONCE);
  if (entries.length === 0) {
    return (
      !problem && (
        <Empty icon={History} title={t.empty}>
          {t.emptyAdvice}
        </Empty>
      )
    );
  }
  const days = new Map<string, Entry[]>();
  for (const entry of entries.slice(0, count)) {
    const day = date(entry.time);
    days
      .set(day, days.get(day) ?? [])
      .get(day)
      ?.push(entry);
  }
  return (
    <div className="stack activity">
      {[...days].map(([day, ofDay]) => (
        <Section key={day} title={day}>
          <Rows>
            {ofDay.map((entry, at) => (
              <EntryRow key={at} entry={entry} all={(entry.kind.startsWith("sheet.") ? sheets : custodians)?.all ?? 0} />
            ))}
          </Rows>
        </Section>
      ))}
      {count < entries.length ? (
        <Button onPress={() => setCount(count + AT_ONCE)}>{t.more}</Button>
      ) : (
        isCutOff && <p className="muted">{t.cutOff}</p>
      )}
    </div>
  );
}

/** @param all How many custodians there are. */
function EntryRow({ entry, all }: { entry: Entry; all: number }): ReactNode {
  const t = useTexts().activity;
  const { sentences, unknownItem, unknownOther, readFrom } = useTexts().activityEntries;
  const { name: sheetName } = useTexts().sheetActivity;
  const { timeOfDay } = useFormats();
  const which = useSheetTitle();
  const words = useRecordWords();
  const { kind, item, other, agreed, sheet: number, label, device, custodians = all } = entry;
  const sentence = sentences[kind === "vault.put" && entry.isNewVersion ? "newVersion" : kind];
  const [icon = KeyRound, tone] = LOOKS[kind] ?? [];
  const who = kind.startsWith("sheet.") ? (
    sheetName(number ? which({ number, label }) : undefined)
  ) : other ? (
    <bdi>{words.who(other, unknownOther)}</bdi>
  ) : (
    unknownOther
  );
  const title =
    kind === "vault.readByMe" && other
      ? readFrom(agreed && "name" in agreed && <bdi>{shortLine(agreed.name)}</bdi>, who)
      : typeof sentence === "string"
        ? sentence
        : sentence(<bdi>{item ?? words.what(agreed, unknownItem)}</bdi>, who);
  const details = [timeOfDay(entry.time), device && t[device], custodians < all && t.reported(custodians, all)];
  return <Row icon={icon} tone={tone} title={title} detail={details.filter(Boolean).join(" · ")} />;
}
