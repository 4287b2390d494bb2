/** The walk after a theft. It asks all its questions first, and then takes the steps. A reload begins at the first question. */
import { proxy } from "comlink";
import { type ReactNode, useState } from "react";
import type { TheftPlan, TheftStep } from "../../engine/new-key/theft-rule.js";
import type { TheftChoice } from "../../engine/new-key/theft-walk.js";
import { engine, useTopic } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useAction, useOnce } from "../../page/work.js";
import { useForgettingPasskeys } from "../../parts/passkeys/former.js";
import { AskSecret } from "../../parts/secret/ask-secret.js";
import { isSameSecret } from "../../parts/secret/change-secret.js";
import { NewSecret } from "../../parts/secret/new-secret.js";
import { Task } from "../../parts/tasks/task.js";
import { Button } from "../../ui/button.js";
import { Move } from "./move.js";
import { Afterwards, Beforehand } from "./stolen-advice.js";
import { GiveUpUnseen, KeepFormerKey, KeepPresentKey, WhoseSecret } from "./stolen-questions.js";
import { Steps } from "./stolen-steps.js";

interface Found {
  readonly secret: string;
  readonly choice: TheftChoice;
}

export function Stolen(): ReactNode {
  const [phase, setPhase] = useState<"beforehand" | "secret" | Found | "done">("beforehand");
  const hasSecret = useTopic("level") === "custodians";
  useForgettingPasskeys(phase === "done");
  switch (phase) {
    case "beforehand":
      return <Beforehand onNext={() => setPhase("secret")} />;
    case "secret":
      return hasSecret ? <PresentSecret onFound={setPhase} /> : <Move isAfterTheft />;
    case "done":
      return <Afterwards />;
    default:
      return <Walk {...phase} onAgain={() => setPhase("secret")} onDone={() => setPhase("done")} />;
  }
}

function PresentSecret({ onFound }: { onFound: (found: Found) => void }): ReactNode {
  const t = useTexts().stolen;
  const { data: isUnfinished } = useOnce(() => engine().theft.isUnfinished());
  return (
    <Task title={t.present} lead={isUnfinished ? t.either : undefined}>
      <AskSecret label={t.next} onSecret={async (secret) => onFound({ secret, choice: await engine().theft.look(secret) })} />
    </Task>
  );
}

function Walk({ secret, choice, onAgain, onDone }: Found & { onAgain: () => void; onDone: () => void }): ReactNode {
  const t = useTexts().stolen;
  const action = useAction();
  const [plan, setPlan] = useState<TheftPlan | undefined>(choice.goingOn ? undefined : choice.anew);
  const [isGivenUp, setIsGivenUp] = useState(false);
  const [isKept, setIsKept] = useState(false);
  const [step, setStep] = useState<TheftStep>();

  if (!plan) {
    return <WhoseSecret stored={choice.stored} onAnswer={(isMine) => setPlan(isMine ? choice.goingOn : choice.anew)} />;
  }
  const isAnew = plan === choice.anew;
  if (plan.destroysUnseen && !isGivenUp) {
    return <GiveUpUnseen onAgreed={() => setIsGivenUp(true)} onOtherSecret={onAgain} />;
  }
  if (plan.mustKeepFormer && !isKept) {
    return isAnew ? <KeepPresentKey onKept={() => setIsKept(true)} /> : <KeepFormerKey onKept={() => setIsKept(true)} />;
  }
  if (action.isRunning || action.problem) {
    return <Steps steps={plan.steps} step={step} problem={action.problem} onAgain={onAgain} />;
  }

  const onStep = proxy((begun: TheftStep) => setStep(begun));
  return isAnew ? (
    <Task title={t.choose} lead={t.why}>
      <NewSecret
        label={t.replace}
        action={action}
        mistakeOf={(typed) => (isSameSecret(typed, secret) ? t.same : undefined)}
        onChosen={(next) => action.run(() => engine().theft.begin(next, onStep).then(onDone))}
      />
    </Task>
  ) : (
    <Task title={t.ready}>
      <p>{t.rest}</p>
      <Button look="primary" onPress={() => action.run(() => engine().theft.goOn(onStep).then(onDone))}>
        {t.finish}
      </Button>
    </Task>
  );
}
