import { ChevronDown, ChevronUp, X } from "lucide-react";
import { type ReactNode, useEffect, useEffectEvent, useRef, useState } from "react";
import { needsPerson } from "../../bridge/at-work.js";
import type { Transfer, TransferList } from "../../bridge/topics.js";
import { engine, useTopic } from "../../page/engine.js";
import { useFormats } from "../../page/formats.js";
import { useTexts } from "../../page/language.js";
import { useSite } from "../../page/site.js";
import { useAction } from "../../page/work.js";
import { Button, IconButton } from "../../ui/button.js";
import { Badge, Notice } from "../../ui/notice.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { Progress } from "../../ui/progress.js";
import { toast } from "../../ui/toast.js";
import { WhichFiles } from "./adding-files.js";
import { useItemLabels } from "./labels.js";
import { ShortName } from "./short-name.js";
import "./transfers.css";

const MOST_SHOWN = 4;
const NONE: TransferList = { open: [], stored: 0, skipped: 0, numbered: [], hold: undefined, failedTries: 0 };

/** The uploads and downloads, in a corner of every screen. */
export function Transfers(): ReactNode {
  const list = useTopic("transfers") ?? NONE;
  useWaking();
  useToastAtEnd(list);
  return list.open.length > 0 && <Panel {...list} />;
}

function Panel({ open, stored, skipped, hold }: TransferList): ReactNode {
  const t = useTexts().transfers;
  const [isFolded, setIsFolded] = useState(false);
  const total = stored + open.filter(({ isUpload }) => isUpload).length;
  const changed = open.filter(({ state }) => state === "changed");
  const others = open.filter(({ state }) => state !== "changed");
  const shown = others.toSorted((one, other) => rankOf(one) - rankOf(other)).slice(0, MOST_SHOWN);
  return (
    <section className={`transfers ${isFolded ? "folded" : ""}`} aria-label={t.title}>
      <header>
        <h2>{total > 1 ? t.count(stored, total) : t.title}</h2>
        {isFolded && (hold ?? open.some(needsPerson)) && <Badge tone="warning">{t.stopped}</Badge>}
        <IconButton icon={isFolded ? ChevronUp : ChevronDown} label={isFolded ? t.show : t.hide} onPress={() => setIsFolded(!isFolded)} />
      </header>
      <div className="stack tight" hidden={isFolded}>
        <ProblemNotice problem={hold} onRetry={wake} />
        {changed.length > 0 && !others.some(({ state }) => state === "comparing") && <ChangedFiles files={changed} />}
        {skipped > 0 && <p className="muted small">{t.skipped(skipped)}</p>}
        <ul hidden={shown.length === 0}>
          {shown.map((transfer) => (
            <Line key={transfer.id} {...transfer} />
          ))}
        </ul>
        {others.length > 1 && (
          <footer>
            <span className="muted small">{others.length > shown.length && t.more(others.length - shown.length)}</span>
            <Button look="quiet" onPress={() => cancel(open.map(({ id }) => id))}>
              {t.cancelAll}
            </Button>
          </footer>
        )}
      </div>
    </section>
  );
}

/** One question for all files that differ from the items of their names. */
function ChangedFiles({ files }: { files: readonly Transfer[] }): ReactNode {
  const t = useTexts().transfers;
  const { run, problem } = useAction();
  const ids = files.map(({ id }) => id);
  return (
    <Notice tone="warning" title={t.changed(ids.length)}>
      <div className="actions">
        <Button look="primary" onPress={() => run(() => engine().transfers.storeChanged(ids, "version"))}>
          {t.asVersion}
        </Button>
        <Button onPress={() => run(() => engine().transfers.storeChanged(ids, "copy"))}>{t.keepBoth}</Button>
        <Button onPress={() => run(() => engine().transfers.cancel(ids))}>{t.skip}</Button>
      </div>
      <ProblemNotice problem={problem} />
      <p className="muted small">{t.keepsEarlier}</p>
      <WhichFiles paths={files.map(({ name }) => name)} />
    </Notice>
  );
}

function Line({ id, name, size, state, percent, problem, isUpload }: Transfer): ReactNode {
  const t = useTexts().transfers;
  const formats = useFormats();
  const retry = (): void => void engine().transfers.retry(id);
  const mayRetry = isUpload && problem?.kind !== "vault.contentTooLarge";
  const limit = problem?.maxBytes !== undefined && t.limit(formats.size(problem.maxBytes));
  return (
    <li>
      <div className="name">
        <ShortName name={name} />
        <span className="muted small">{state === "queued" ? t.queued : formats.size(size)}</span>
        <IconButton icon={X} label={t.cancel(name)} onPress={() => cancel([id])} />
      </div>
      {state === "failed" ? (
        <ProblemNotice problem={problem} note={limit} onRetry={mayRetry ? retry : undefined} />
      ) : state === "superseded" || state === "removed" ? (
        <Notice
          tone="warning"
          actions={
            <>
              <Button onPress={retry}>{t.storeAnyway}</Button>
              <Button onPress={() => cancel([id])}>{t.discard}</Button>
            </>
          }
        >
          {t[state]}
        </Notice>
      ) : (
        state !== "queued" && state !== "changed" && <Progress label={t[state]} share={percent / 100} />
      )}
    </li>
  );
}

/** The running ones come first, and then those that need the person. A file that has arrived waits for the others of its batch. */
function rankOf(transfer: Transfer): number {
  return needsPerson(transfer) ? 1 : transfer.state === "queued" ? 3 : transfer.percent === 100 ? 2 : 0;
}

function wake(): void {
  void engine().transfers.wake();
}

function cancel(ids: readonly number[]): void {
  void engine().transfers.cancel(ids);
}

/** Uploads go on after unlocking, and when the network, the login or the person is back. */
function useWaking(): void {
  const { login } = useSite();
  useEffect(() => {
    const ended = new AbortController();
    ["online", "focus"].forEach((name) => addEventListener(name, wake, { signal: ended.signal }));
    ended.signal.addEventListener("abort", login.onChange(wake));
    wake();
    return () => ended.abort();
  }, [login]);
}

function useToastAtEnd({ open, stored, skipped, numbered }: TransferList): void {
  const t = useTexts().transfers;
  const { doneWith } = useItemLabels();
  const finished = open.length === 0 ? stored + skipped + numbered.length : 0;
  const told = useRef(finished);
  const tell = useEffectEvent(() =>
    toast(doneWith([stored && t.stored(stored), skipped && t.skipped(skipped)].filter(Boolean).join(". "), numbered)),
  );
  useEffect(() => {
    if (finished > told.current) {
      tell();
    }
    told.current = finished;
  }, [finished]);
}
