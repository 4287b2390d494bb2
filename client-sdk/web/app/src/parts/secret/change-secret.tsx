import { type ReactNode, useState } from "react";
import { engine } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useAction, useOnce } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";
import { AskSecret } from "./ask-secret.js";
import { isSameSecret, NewSecret } from "./new-secret.js";

/** The content of a card. It needs no vault. */
export function ChangeSecret({ onDone }: { onDone: () => void }): ReactNode {
  const t = useTexts().changeSecret;
  const action = useAction();
  const [present, setPresent] = useState<string>();
  const [isFinished, setIsFinished] = useState<boolean>();

  async function confirm(secret: string): Promise<void> {
    await engine().key.confirm(secret);
    setPresent(secret);
  }
  /** Until the change is known to be finished, a password manager must keep the former secret. */
  async function change(secret: string): Promise<boolean> {
    const isDone = await engine().key.changeSecret(secret);
    setIsFinished(isDone);
    setPresent(undefined);
    return isDone;
  }
  if (isFinished !== undefined) {
    return (
      <>
        <Notice tone={isFinished ? "good" : "warning"} title={isFinished ? t.changed : t.keepBoth}>
          {isFinished ? t.everywhere : t.unchecked}
        </Notice>
        <Button autoFocus look="primary" onPress={onDone}>
          {t.done}
        </Button>
      </>
    );
  }
  return present === undefined ? (
    <>
      <TooFewCustodians />
      <p>{t.first}</p>
      <AskSecret label={t.next} onSecret={confirm} />
    </>
  ) : (
    <>
      <NewSecret
        label={t.change}
        action={action}
        mistakeOf={(secret) => (isSameSecret(secret, present) ? t.same : undefined)}
        onChosen={change}
      />
      {action.problem && action.problem.kind !== "custody.earlierSecret" && <WhichSecret />}
    </>
  );
}

/** Tells the person before they choose a new secret. The form stays, because the custodians may be back by then. */
function TooFewCustodians(): ReactNode {
  const [title, nextStep] = useTexts().problems["custody.tooFewForChange"];
  return (
    useOnce(() => engine().key.canChange()).data === false && (
      <Notice tone="warning" title={title}>
        {nextStep}
      </Notice>
    )
  );
}

/** After a failure. Trying a new secret that was never stored would cost an attempt. */
function WhichSecret(): ReactNode {
  const t = useTexts().changeSecret;
  const { data: mayHaveNew } = useOnce(() => engine().key.mayHaveNewSecret());
  return (
    mayHaveNew !== undefined && (
      <Notice isLive title={mayHaveNew ? t.keepBoth : t.notStored}>
        {mayHaveNew ? t.either : t.usePresent}
      </Notice>
    )
  );
}
