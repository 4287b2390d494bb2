/** The walk after a theft. It asks all its questions first, and then takes the steps. A reload begins at the first question. */
import { proxy } from "comlink";
import { type ReactNode, useState } from "react";
import type { TheftPlan, TheftStep } from "../../../engine/protection/theft-rule.js";
import type { TheftChoice } from "../../../engine/protection/theft-walk.js";
import { engine, useTopic } from "../../../page/engine.js";
import { texts } from "../../../page/language.js";
import { useAction, useOnce } from "../../../page/work.js";
import { Button } from "../../../ui/button.js";
import { NewSecret } from "../../entrance/new-secret.js";
import { Move } from "../../levels/move.js";
import { useForgettingPasskeys } from "../../passkeys/former.js";
import { AskSecret } from "../ask-secret.js";
import { isSameSecret } from "../change-secret.js";
import { Task } from "../task.js";
import { Afterwards, Beforehand } from "./advice.js";
import { GiveUpUnseen, KeepFormerKey, KeepPresentKey, WhoseSecret } from "./questions.js";
import { Steps } from "./steps.js";

const useTexts = texts({
  en: {
    present: "Type your secret",
    either: "Type the secret that the app named when it stopped. If you do not know which, try the new one first, and then the former one.",
    next: "Continue",
    choose: "Choose a new secret",
    why: "The thief may have found the present one on your device. Keep both secrets until this is finished.",
    same: "The thief may know this secret. Choose another one.",
    replace: "Replace my key",
    ready: "Only the last steps are left",
    rest: "Your new key is with the custodians. Now the stolen one can go.",
    finish: "Finish",
  },
  de: {
    present: "Geben Sie Ihr Geheimnis ein",
    either:
      "Geben Sie das Geheimnis ein, das die App beim Abbruch genannt hat. Wissen Sie nicht, welches, versuchen Sie erst das neue, dann das frühere.",
    next: "Weiter",
    choose: "Wählen Sie ein neues Geheimnis",
    why: "Der Dieb könnte das jetzige auf Ihrem Gerät gefunden haben. Behalten Sie beide, bis alles abgeschlossen ist.",
    same: "Der Dieb könnte dieses Geheimnis kennen. Wählen Sie ein anderes.",
    replace: "Schlüssel ersetzen",
    ready: "Nur die letzten Schritte fehlen",
    rest: "Ihr neuer Schlüssel ist bei den Verwahrern. Jetzt kann der gestohlene weg.",
    finish: "Abschließen",
  },
});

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
  const t = useTexts();
  const { data: isUnfinished } = useOnce(() => engine().theft.isUnfinished());
  return (
    <Task title={t.present} lead={isUnfinished ? t.either : undefined}>
      <AskSecret label={t.next} onSecret={async (secret) => onFound({ secret, choice: await engine().theft.look(secret) })} />
    </Task>
  );
}

function Walk({ secret, choice, onAgain, onDone }: Found & { onAgain: () => void; onDone: () => void }): ReactNode {
  const t = useTexts();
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
