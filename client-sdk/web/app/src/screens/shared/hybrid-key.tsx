import { type ReactNode, useState } from "react";
import { engine } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useAction, useQuery } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";
import { ProblemNotice } from "../../ui/problem-notice.js";

/**
 * Offers the hybrid key above its children, until the person has answered.
 * @param showsAnswer Whether it then shows the answer below them, with a button to change it.
 */
export function HybridKeyChoice({ showsAnswer, children }: { showsAnswer: boolean; children: ReactNode }): ReactNode {
  const t = useTexts().hybridKey;
  const { data: state } = useQuery(() => engine().hybridKey.state());
  const action = useAction();
  const [chosen, setChosen] = useState<"on" | "off">();
  // If the state is the chosen one, only the answer was lost. Another press would then undo the choice.
  const problem = state === chosen ? undefined : action.problem;
  function choose(isOn: boolean): void {
    setChosen(isOn ? "on" : "off");
    action.run(() => engine().hybridKey.choose(isOn));
  }
  const button = (label: string, isOn: boolean): ReactNode => (
    <Button look={isOn ? "plain" : "quiet"} isPending={action.isRunning} onPress={() => choose(isOn)}>
      {label}
    </Button>
  );
  const answers = (
    <>
      {button(t.turnOn, true)}
      {button(t.decline, false)}
    </>
  );
  return (
    <>
      {state === "offered" && (
        <Notice title={t.offer} actions={answers}>
          {t.why} {t.olderPrograms}
        </Notice>
      )}
      {state === "offered" && <ProblemNotice problem={problem} />}
      {children}
      {showsAnswer && (state === "on" || state === "off") && (
        <div className="stack tight">
          <p className="muted small">
            {t[state]} {t.olderPrograms}
          </p>
          <div className="actions">{state === "on" ? button(t.turnOff, false) : button(t.turnOn, true)}</div>
        </div>
      )}
      {state !== "offered" && <ProblemNotice problem={problem} />}
    </>
  );
}
