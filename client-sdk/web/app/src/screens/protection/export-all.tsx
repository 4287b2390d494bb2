import { proxy } from "comlink";
import { Download, TriangleAlert } from "lucide-react";
import { type ReactNode, useState } from "react";
import type { MissingEntry } from "../../engine/protection/export.js";
import { chooseTarget, download } from "../../page/download.js";
import { engine } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useAction } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { Progress } from "../../ui/progress.js";
import { Section } from "../../ui/screen.js";
import { toast } from "../../ui/toast.js";

/** A file in the zip lists all. */
const MOST_NAMED = 20;

type Kind = "plain" | "export";

/** The plain download, and then the export. The holder of a recovery sheet gets other words for what the export has. */
export function ExportAll({ has }: { has?: string }): ReactNode {
  const t = useTexts().exportAll;
  const { run, isRunning, problem } = useAction();
  const [share, setShare] = useState(0);
  const [missing, setMissing] = useState<readonly MissingEntry[]>([]);
  const [chosen, setChosen] = useState<Kind>();

  async function save(kind: Kind): Promise<void> {
    setChosen(kind);
    setShare(0);
    setMissing([]);
    const [stem, note] = kind === "plain" ? [t.plainFile, t.note] : [t.file, undefined];
    const name = `${stem}-${new Date().toISOString().slice(0, 10)}.zip`;
    const report = proxy((done: number) => setShare(done));
    const file = await chooseTarget(name);
    if (file === "cancelled") {
      return;
    }
    if (file) {
      conclude(await engine().export.toFile(file, report, note));
    } else {
      const made = await engine().export.toBlob(report, note);
      download(made.zip, name);
      conclude(made.missing);
    }
  }

  /** The person may be on another screen by now, and sees only the toast. */
  function conclude(leftOut: readonly MissingEntry[]): void {
    setMissing(leftOut);
    if (leftOut.length > 0) {
      toast(t.incomplete(leftOut.length), TriangleAlert);
    } else {
      toast(t.done);
    }
  }
  function offer(kind: Kind): ReactNode {
    const isAtWork = isRunning && kind === chosen;
    return (
      <>
        {kind === chosen && <ProblemNotice problem={problem} />}
        {kind === chosen && missing.length > 0 && (
          <MissingNotice missing={missing} list={kind === "plain" ? `${t.note.name}.txt` : "list.json"} />
        )}
        {isAtWork && <Progress label={t.running} share={share} />}
        <Button
          look={kind === "plain" ? "primary" : "plain"}
          icon={Download}
          isPending={isAtWork}
          isDisabled={isRunning && !isAtWork}
          onPress={() => run(() => save(kind))}
        >
          {t[kind]}
        </Button>
        {isAtWork && (
          <Button look="quiet" onPress={() => void engine().export.cancel()}>
            {t.cancel}
          </Button>
        )}
      </>
    );
  }
  return (
    <>
      <p>{t.plainHas}</p>
      <Notice isLive={false} tone="warning" title={t.warning}>
        {t.keep}
      </Notice>
      {offer("plain")}
      <Section title={t.moving}>
        <p>{has ?? t.has}</p>
        {offer("export")}
      </Section>
    </>
  );
}

function MissingNotice({ missing, list }: { missing: readonly MissingEntry[]; list: string }): ReactNode {
  const t = useTexts().exportAll;
  const words = useTexts().problems;
  return (
    <Notice tone="danger" title={t.incomplete(missing.length)}>
      <p>{t.rest(list)}</p>
      <ul>
        {missing.slice(0, MOST_NAMED).map(({ what, problem }, at) => (
          <li key={at}>
            {typeof what === "string" ? (
              t.parts[what]
            ) : (
              <>
                <bdi>{"name" in what && typeof what.name === "string" ? what.name : what.card.name}</bdi>
                {`, ${t.version} ${what.version}`}
              </>
            )}
            {`: ${words[problem.kind][0]}`}
          </li>
        ))}
      </ul>
    </Notice>
  );
}
