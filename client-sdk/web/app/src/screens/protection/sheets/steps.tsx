/** The two steps in which a sheet's page exists, and does not work yet. */
import { Printer } from "lucide-react";
import { type ReactNode, useMemo, useState } from "react";
import type { Draft, Obstacle } from "../../../engine/sheets/making.js";
import { engine } from "../../../page/engine.js";
import { useFormats } from "../../../page/formats.js";
import { useTexts } from "../../../page/language.js";
import { go } from "../../../page/route.js";
import { useAction } from "../../../page/work.js";
import { Task } from "../../../parts/tasks/task.js";
import { Button } from "../../../ui/button.js";
import { Field, Form } from "../../../ui/fields.js";
import { Notice } from "../../../ui/notice.js";
import { ProblemNotice } from "../../../ui/problem-notice.js";
import { CustodyProgress } from "../../../ui/progress.js";
import { Screen } from "../../../ui/screen.js";
import { SheetPage } from "./page.js";

/** Leaving the screen gives the sheet up. */
function giveUp(): void {
  go("/protection/sheets", { replace: true });
}

export function PrintStep({ draft, onPrinted }: { draft: Draft; onPrinted: () => void }): ReactNode {
  const t = useTexts().newSheet;
  const [wasPrinted, setWasPrinted] = useState(false);
  function printNow(): void {
    setWasPrinted(true);
    print();
  }
  return (
    <Screen title={t.print} lead={t.printLead}>
      <div className="stack tight">
        <div className="actions">
          <Button look={wasPrinted ? "plain" : "primary"} icon={Printer} onPress={printNow}>
            {t.printNow}
          </Button>
          <Button look={wasPrinted ? "primary" : "plain"} onPress={onPrinted}>
            {t.printed}
          </Button>
          <Button look="quiet" onPress={giveUp}>
            {t.cancel}
          </Button>
        </div>
        {/* A web view ignores print(), and no browser says whether it has printed. */}
        <p className="muted small">
          <span aria-live="polite">{wasPrinted && `${t.notPrinted} `}</span>
          {t.byHand}
        </p>
      </div>
      <SheetPage draft={draft} />
    </Screen>
  );
}

/** The code is not on the screen here, so the person must take it from the paper. */
export function CheckPaper({
  onFinish,
  onBack,
}: {
  onFinish: (typed: string) => Promise<Obstacle | undefined>;
  onBack: () => void;
}): ReactNode {
  const t = useTexts().newSheet;
  const { run, isRunning, problem } = useAction();
  const [typed, setTyped] = useState("");
  const [refused, setRefused] = useState<string>();
  const [obstacle, setObstacle] = useState<Obstacle>();
  // Repeating this step is always safe, so the person need not look first.
  const shown = useMemo(() => problem && { ...problem, mayHaveChanged: false }, [problem]);
  const hasFailed = Boolean(problem ?? obstacle);

  async function finish(): Promise<void> {
    setObstacle(undefined);
    if (await engine().sheetMaking.isLastGroup(typed)) {
      setObstacle(await onFinish(typed));
    } else {
      setRefused(typed);
    }
  }
  return (
    <Task title={hasFailed ? t.notYet : t.check} lead={hasFailed ? t.notYetAdvice : t.checkLead}>
      <Form onSubmit={() => run(finish)}>
        <Field
          autoFocus
          label={t.lastGroup}
          hint={t.lastGroupHint}
          mistake={typed === refused ? t.differs : undefined}
          value={typed}
          onChange={setTyped}
        />
        <ProblemNotice problem={shown} />
        {obstacle && <ObstacleNotice {...obstacle} />}
        {isRunning && <CustodyProgress />}
        <Button type="submit" look="primary" isPending={isRunning} isDisabled={obstacle?.obstacle === "numberTaken"}>
          {hasFailed ? t.retry : t.finish}
        </Button>
      </Form>
      <Button look="quiet" isDisabled={isRunning} onPress={hasFailed ? giveUp : onBack}>
        {hasFailed ? t.giveUp : t.showAgain}
      </Button>
    </Task>
  );
}

export function ObstacleNotice({ obstacle, at }: Obstacle): ReactNode {
  const t = useTexts().newSheet;
  const { list } = useFormats();
  return (
    <Notice tone="danger">
      {t.obstacles[obstacle]} {at.length > 0 && t.at(list(at))}
    </Notice>
  );
}
