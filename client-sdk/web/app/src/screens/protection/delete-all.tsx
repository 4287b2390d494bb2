import { type ReactNode, useState } from "react";
import { engine, useTopic } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { signOut, useSite } from "../../page/site.js";
import { useAction, useOnce } from "../../page/work.js";
import { Confirm } from "../../parts/tasks/confirm.js";
import { Button, LinkButton } from "../../ui/button.js";
import { Dialog } from "../../ui/dialog.js";
import { Checkbox } from "../../ui/fields.js";
import { Notice } from "../../ui/notice.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { CustodyProgress } from "../../ui/progress.js";

export function DeleteAll(): ReactNode {
  const t = useTexts().deleteAll;
  const [isConfirmed, setIsConfirmed] = useState(false);
  const hasSpare = useTopic("level") !== "own";
  const waysOut = (
    <>
      <LinkButton href="#/protection/export">{t.export}</LinkButton>
      {hasSpare && <LinkButton href="#/protection/spare">{t.spare}</LinkButton>}
    </>
  );
  return (
    <>
      <Notice tone="danger" title={t.warning} actions={!isConfirmed && waysOut}>
        {t.what}
      </Notice>
      {isConfirmed ? <LastStep /> : <Confirm label={t.next} onConfirmed={() => setIsConfirmed(true)} />}
    </>
  );
}

function LastStep(): ReactNode {
  const t = useTexts().deleteAll;
  const { login } = useSite();
  const { run, isRunning, problem } = useAction();
  const [isUnderstood, setIsUnderstood] = useState(false);
  const [isDone, setIsDone] = useState(false);

  function leave(): void {
    history.replaceState(null, "", location.pathname);
    void signOut(login);
  }
  async function deleteAll(): Promise<void> {
    await engine().deletion.run();
    setIsDone(true);
  }
  return (
    <>
      <p>{t.stays}</p>
      <Checkbox isChecked={isUnderstood} onChange={setIsUnderstood}>
        {t.understood}
      </Checkbox>
      {problem && (
        <Notice tone="warning" title={t.unfinished}>
          {t.stay}
        </Notice>
      )}
      <ProblemNotice problem={problem} />
      {isRunning && <CustodyProgress />}
      <Button look="danger" isDisabled={!isUnderstood} isPending={isRunning} onPress={() => run(deleteAll)}>
        {t.delete}
      </Button>
      {isDone && (
        <Dialog title={t.done} onClose={leave}>
          <p>{t.gone}</p>
          <OtherKeys />
          <Button look="primary" onPress={leave}>
            {t.signOut}
          </Button>
        </Dialog>
      )}
    </>
  );
}

/** A fresh start with a key file leaves the same key under another number. */
function OtherKeys(): ReactNode {
  const t = useTexts().deleteAll;
  const { kept = [] } = useOnce(() => engine().rescue.keys()).data ?? {};
  return kept.length > 0 && <Notice tone="warning">{t.otherKeys}</Notice>;
}
