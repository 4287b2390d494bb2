/** The walk to a new key, at a higher level or at the same. It asks all its questions first, and then takes the steps. */
import { proxy } from "comlink";
import { type ReactNode, useState } from "react";
import { MOVE_STEPS, type MoveStep } from "../../bridge/move-steps.js";
import type { OnStep } from "../../engine/new-key/move-walk.js";
import type { MoveState } from "../../engine/new-key/moves.js";
import { engine, lock, useTopic } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useSite } from "../../page/site.js";
import { type Action, useAction, useOnce } from "../../page/work.js";
import { NewKeyFile } from "../../parts/key-file/new-key-file.js";
import { LevelChoice } from "../../parts/levels/level-choice.js";
import { useForgettingPasskeys } from "../../parts/passkeys/former.js";
import { FreshStart } from "../../parts/secret/fresh-start.js";
import { NewSecret } from "../../parts/secret/new-secret.js";
import { Confirm } from "../../parts/tasks/confirm.js";
import { Task } from "../../parts/tasks/task.js";
import { type Level, levelsAbove } from "../../settings/levels.js";
import { Button } from "../../ui/button.js";
import { Loaded, OldLoginNotice, ProblemNotice } from "../../ui/problem-notice.js";
import { Afterwards, Beforehand, Interrupted } from "./move-advice.js";
import { StepList } from "./step-list.js";
import { KeepPresentKey } from "./stolen-questions.js";

type Walk = (work: (onStep: OnStep) => Promise<void>) => void;

/** @param isAfterTheft The person keeps their level, and has been told what the walk does. */
export function Move({ isAfterTheft = false }: { isAfterTheft?: boolean }): ReactNode {
  const t = useTexts().move;
  const action = useAction();
  const [step, setStep] = useState<MoveStep>();
  const [isDone, setIsDone] = useState(false);
  // It rises when the person hands over the file of the new key.
  const [round, setRound] = useState(0);
  const state = useOnce(() => engine().moves.state(), String(round));
  const walk: Walk = (work) => action.run(() => work(proxy((begun: MoveStep) => setStep(begun))).then(() => setIsDone(true)));
  useForgettingPasskeys(isDone);

  if (isDone) {
    return <Afterwards />;
  }
  if (step) {
    // A new worker finds out where things stand, as any other device would.
    return (
      <Task title={action.problem ? t.broken : t.running} lead={action.problem ? t.nothingLost : t.stay}>
        <StepList steps={MOVE_STEPS} names={t.steps} step={step} problem={action.problem} onAgain={lock} />
      </Task>
    );
  }
  return (
    <Loaded query={state}>
      {(found) =>
        found.unfinished === "failed" ? (
          <Task title={t.broken} lead={t.nothingLost}>
            <Button look="primary" onPress={lock}>
              {t.next}
            </Button>
          </Task>
        ) : found.unfinished === "lastSteps" ? (
          <Task title={t.last} lead={t.rest}>
            <LastButton label={t.finish} action={action} onPress={() => walk((onStep) => engine().moves.finish(onStep))} />
          </Task>
        ) : (
          <Questions {...{ found, isAfterTheft, action, walk }} onNewKey={() => setRound(round + 1)} />
        )
      }
    </Loaded>
  );
}

interface QuestionsProps {
  readonly found: MoveState;
  readonly isAfterTheft: boolean;
  readonly action: Action;
  readonly walk: Walk;
  readonly onNewKey: () => void;
}

function Questions({ found, isAfterTheft, action, walk, onNewKey }: QuestionsProps): ReactNode {
  const t = useTexts().move;
  const level = useTopic("level");
  // What was interrupted may have been the walk after a theft, which keeps the level.
  const mayRenew = useOnce(async () => level === "service" && found.unfinished && engine().moves.mayStay()).data;
  const targets = [...(mayRenew ? [level] : []), ...levelsAbove(level, useSite().settings.levels)];
  const [isAnew, setIsAnew] = useState(!found.unfinished);
  const [chosen, setChosen] = useState<Level>();
  const [isTold, setIsTold] = useState(isAfterTheft);
  const [isConfirmed, setIsConfirmed] = useState(level === "service");
  const [isKept, setIsKept] = useState(!found.mustKeepFormer);
  const target = isAfterTheft || level === "own" ? level : chosen;

  if (!isAnew) {
    return <Interrupted onAnew={() => setIsAnew(true)} onNewKey={onNewKey} />;
  }
  if (!target) {
    return (
      <Task title={t.title} lead={t.lead}>
        {targets.length > 0 ? <LevelChoice levels={targets} onChosen={setChosen} /> : <p>{t.highest}</p>}
      </Task>
    );
  }
  if (!isTold) {
    return <Beforehand target={target} onNext={() => setIsTold(true)} />;
  }
  if (!isConfirmed) {
    return (
      <Task title={t.replace} lead={level === "custodians" ? t.confirm : undefined}>
        <Confirm label={t.next} onConfirmed={() => setIsConfirmed(true)} />
      </Task>
    );
  }
  if (!isKept) {
    return <KeepPresentKey isStolen={isAfterTheft} onKept={() => setIsKept(true)} />;
  }
  switch (target) {
    case "service":
      return (
        <Task title={t.replace} lead={t.lead}>
          <LastButton label={t.replace} action={action} onPress={() => walk((onStep) => engine().moves.renewAtService(onStep))} />
        </Task>
      );
    case "custodians":
      return (
        <Task title={t.choose} lead={t.why}>
          <FreshStart>
            {(number) => (
              <NewSecret
                label={t.move}
                action={action}
                onChosen={(secret) => walk((onStep) => engine().moves.toCustodians(secret, number, onStep))}
              />
            )}
          </FreshStart>
        </Task>
      );
    case "own":
      return <ToFile action={action} walk={walk} />;
  }
}

function ToFile({ action, walk }: Pick<QuestionsProps, "action" | "walk">): ReactNode {
  const t = useTexts().move;
  const [file, setFile] = useState<File>();

  async function check(shown: File): Promise<void> {
    await engine().moves.checkNewFile(shown);
    setFile(shown);
  }
  return (
    <Task title={t.file} lead={t.keepBoth}>
      {file ? (
        <>
          <p>{t.ready(file.name)}</p>
          <LastButton label={t.replace} action={action} onPress={() => walk((onStep) => engine().moves.toFile(file, onStep))} />
        </>
      ) : (
        <NewKeyFile make={() => engine().moves.newKeyFile()} onBack={check} />
      )}
    </Task>
  );
}

function LastButton({ label, action, onPress }: { label: string; action: Action; onPress: () => void }): ReactNode {
  return (
    <>
      {action.problem ? <ProblemNotice problem={action.problem} /> : <OldLoginNotice />}
      <Button look="primary" isPending={action.isRunning} onPress={onPress}>
        {label}
      </Button>
    </>
  );
}
