import { proxy } from "comlink";
import { Download, TriangleAlert } from "lucide-react";
import { type ReactNode, useState } from "react";
import type { Missing } from "../../engine/protection/export.js";
import { chooseTarget, download } from "../../page/download.js";
import { engine } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useAction } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { Progress } from "../../ui/progress.js";
import { toast } from "../../ui/toast.js";

/** The file list.json in the zip lists all. */
const MOST_NAMED = 20;

/** The holder of a recovery sheet gets other words for what the zip has. */
export function ExportAll({ has }: { has?: string }): ReactNode {
  const t = useTexts().exportAll;
  const { run, isRunning, problem } = useAction();
  const [share, setShare] = useState(0);
  const [missing, setMissing] = useState<readonly Missing[]>([]);

  async function save(): Promise<void> {
    setShare(0);
    setMissing([]);
    const name = `${t.file}-${new Date().toISOString().slice(0, 10)}.zip`;
    const report = proxy((done: number) => setShare(done));
    const file = await chooseTarget(name);
    if (file === "cancelled") {
      return;
    }
    if (file) {
      conclude(await engine().export.toFile(file, report));
    } else {
      const made = await engine().export.toBlob(report);
      download(made.zip, name);
      conclude(made.missing);
    }
  }

  /** The person may be on another screen by now, and sees only the toast. */
  function conclude(leftOut: readonly Missing[]): void {
    setMissing(leftOut);
    if (leftOut.length > 0) {
      toast(t.incomplete(leftOut.length), TriangleAlert);
    } else {
      toast(t.done);
    }
  }
  return (
    <>
      <p>{has ?? t.has}</p>
      <Notice tone="warning" title={t.warning}>
        {t.keep}
      </Notice>
      <ProblemNotice problem={problem} />
      {missing.length > 0 && <MissingNotice missing={missing} />}
      {isRunning && <Progress label={t.running} share={share} />}
      <Button look="primary" icon={Download} isPending={isRunning} onPress={() => run(save)}>
        {t.export}
      </Button>
      {isRunning && (
        <Button look="quiet" onPress={() => void engine().export.cancel()}>
          {t.cancel}
        </Button>
      )}
    </>
  );
}

function MissingNotice({ missing }: { missing: readonly Missing[] }): ReactNode {
  const t = useTexts().exportAll;
  const words = useTexts().problems;
  return (
    <Notice tone="danger" title={t.incomplete(missing.length)}>
      <p>{t.rest}</p>
      <ul>
        {missing.slice(0, MOST_NAMED).map(({ what, problem }, at) => (
          <li key={at}>
            {typeof what === "string" ? (
              t.parts[what]
            ) : (
              <>
                <bdi>{what.card.name}</bdi>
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
