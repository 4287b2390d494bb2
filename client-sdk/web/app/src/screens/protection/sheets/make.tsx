/** Making a recovery sheet: the choices, the page to print, and the check of the paper. The code lives only in this screen's state. */
import { Archive, CircleStop, KeyRound } from "lucide-react";
import { type ReactNode, useEffect, useState } from "react";
import { liveSheets } from "../../../bridge/sheets.js";
import type { Draft, Obstacle } from "../../../engine/sheets/making.js";
import { engine, useTopic } from "../../../page/engine.js";
import { useLanguage, useTexts } from "../../../page/language.js";
import { appAddress } from "../../../page/login.js";
import { useRoute } from "../../../page/route.js";
import { useSite } from "../../../page/site.js";
import { useAction } from "../../../page/work.js";
import { forgetPage, noteEnded, noteMaking, unfinishedPage } from "../../../parts/sheets/unfinished.js";
import { Confirm } from "../../../parts/tasks/confirm.js";
import { Task } from "../../../parts/tasks/task.js";
import { LinkButton } from "../../../ui/button.js";
import { Points } from "../../../ui/gate.js";
import { ProblemNotice } from "../../../ui/problem-notice.js";
import { Waiting } from "../../../ui/progress.js";
import { type Choice, Choices, NoAlertWarning } from "./choices.js";
import { CheckPaper, ObstacleNotice, PrintStep } from "./steps.js";

type Phase =
  | { readonly name: "choosing"; readonly obstacle?: Obstacle }
  | { readonly name: "confirming"; readonly choice: Choice }
  | { readonly name: "warning" | "printing" | "checking"; readonly draft: Draft }
  | { readonly name: "done"; readonly kind: Draft["kind"] };

/** With the number of a worn sheet in its address, it makes that sheet's successor. */
export function MakeSheet(): ReactNode {
  const [, , worn] = useRoute();
  const overview = useTopic("sheets");
  const { number, kind, waitMs, label } = liveSheets(overview).find((sheet) => String(sheet.number) === worn) ?? {};
  return worn && !overview ? <Waiting /> : <Steps former={kind && waitMs && number ? { number, kind, waitMs, label } : undefined} />;
}

function Steps({ former }: { former: (Choice & { number: number }) | undefined }): ReactNode {
  const t = useTexts().newSheet;
  const language = useLanguage();
  const { settings } = useSite();
  const { run, isRunning, problem } = useAction();
  const [phase, setPhase] = useState<Phase>(former ? { name: "confirming", choice: former } : { name: "choosing" });
  // An open tab alone must not be enough to get the key. At the service's level, the login gives it anyway.
  const [isConfirmed, setIsConfirmed] = useState(useTopic("level") === "service");
  useEffect(() => {
    const { sheetMaking } = engine();
    return () => {
      // After a lock, the worker refuses the call.
      const wasShown = unfinishedPage.get()?.state === "making";
      noteEnded(false);
      sheetMaking.giveUp().then(
        (isVoid) => isVoid && wasShown && noteEnded(true),
        () => undefined,
      );
    };
  }, []);

  function begin({ kind, waitMs, label }: Choice): void {
    setIsConfirmed(true);
    setPhase({ name: "choosing" });
    run(async () => {
      const draft = await engine().sheetMaking.begin({ kind, waitMs, label, language, address: appAddress(settings) });
      if ("obstacle" in draft) {
        setPhase({ name: "choosing", obstacle: draft });
      } else if (draft.notTelling.length > 0) {
        setPhase({ name: "warning", draft });
      } else {
        print(draft);
      }
    });
  }
  function print(draft: Draft): void {
    noteMaking(draft.number, "void");
    setPhase({ name: "printing", draft });
  }
  async function finish(draft: Draft, lastGroup: string): Promise<Obstacle | undefined> {
    noteMaking(draft.number, "unsure");
    const obstacle = await engine().sheetMaking.finish(lastGroup);
    if (!obstacle) {
      forgetPage();
      setPhase({ name: "done", kind: draft.kind });
    }
    return obstacle;
  }
  switch (phase.name) {
    case "choosing":
    case "confirming":
      return (
        <Task title={t.title} lead={phase.name === "choosing" ? t.lead : t.confirm}>
          {/* The form keeps the person's choices while it is hidden. */}
          <div hidden={phase.name !== "choosing" || isRunning}>
            <Choices onChosen={(choice) => (isConfirmed ? begin(choice) : setPhase({ name: "confirming", choice }))}>
              <ProblemNotice problem={problem} />
              {phase.name === "choosing" && phase.obstacle && <ObstacleNotice {...phase.obstacle} />}
            </Choices>
          </div>
          {phase.name === "confirming" && <Confirm label={t.next} onConfirmed={() => begin(phase.choice)} />}
          {isRunning && <Waiting />}
        </Task>
      );
    case "warning":
      return <NoAlertWarning draft={phase.draft} onAddress={() => begin(phase.draft)} onAnyway={() => print(phase.draft)} />;
    case "printing":
      return <PrintStep draft={phase.draft} onPrinted={() => setPhase({ ...phase, name: "checking" })} />;
    case "checking":
      return <CheckPaper onFinish={(typed) => finish(phase.draft, typed)} onBack={() => setPhase({ ...phase, name: "printing" })} />;
    case "done":
      return <Done kind={phase.kind} former={former?.number} />;
  }
}

function Done({ kind, former }: Pick<Draft, "kind"> & { former: number | undefined }): ReactNode {
  const t = useTexts().newSheet;
  return (
    <Task title={t.done} lead={former ? t.formerStays(former) : undefined}>
      <Points
        points={[
          [Archive, t.keep[kind]],
          [CircleStop, t.stopAdvice],
          [KeyRound, t.newKey],
        ]}
      />
      <LinkButton look="primary" href="#/protection/sheets">
        {t.toList}
      </LinkButton>
    </Task>
  );
}
