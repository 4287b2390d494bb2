import { type ReactNode, useState } from "react";
import { liveSheets, type SheetsLeft } from "../../bridge/sheets.js";
import { engine, useTopic } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { signOut, useSite } from "../../page/site.js";
import { dropped, NOTHING } from "../../page/unsaved.js";
import { useAction, useOnce } from "../../page/work.js";
import { SheetsLeftNotice } from "../../parts/sheets/sheets-left-notice.js";
import { SheetNames } from "../../parts/sheets/names.js";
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
      <Notice isLive={false} tone="danger" title={t.warning} actions={!isConfirmed && waysOut}>
        {t.what}
      </Notice>
      <SheetsThatGo />
      {isConfirmed ? <LastStep /> : <Confirm label={t.next} onConfirmed={() => setIsConfirmed(true)} />}
    </>
  );
}

function SheetsThatGo(): ReactNode {
  const t = useTexts().sheetsThatGo;
  useOnce(() => engine().sheetWatch.look());
  const [overview, level] = [useTopic("sheets"), useTopic("level")];
  const sheets = liveSheets(overview).filter(({ holdsKey }) => holdsKey);
  // The custodians take a login for a shorter time than the vault. At the other levels, the deletion itself needs a fresh one.
  if (overview?.isLoginEnded && level === "own") {
    return <ProblemNotice problem={{ kind: "login.ended", detail: "" }} />;
  }
  return (
    sheets.length > 0 && (
      <Notice isLive={false} tone="warning" title={t.forGood}>
        <SheetNames sheets={sheets} />
      </Notice>
    )
  );
}

function LastStep(): ReactNode {
  const t = useTexts().deleteAll;
  const { login } = useSite();
  const { run, isRunning, problem } = useAction();
  const [isUnderstood, setIsUnderstood] = useState(false);
  const [isDone, setIsDone] = useState(false);
  const [left, setLeft] = useState<SheetsLeft>();

  function leave(): void {
    dropped.set(NOTHING);
    void signOut(login);
  }
  async function deleteAll(): Promise<void> {
    const [place, worker] = [location.hash, engine()];
    setLeft(await worker.deletion.run());
    setIsDone(true);
    // Every other screen would show a vault that is gone, unless a lock has replaced the worker.
    const leaveIfOpen = (): void => (engine() === worker ? leave() : undefined);
    addEventListener("hashchange", leaveIfOpen, { once: true });
    if (location.hash !== place) {
      leaveIfOpen();
    }
  }
  return (
    <>
      <p>{t.stays}</p>
      <Checkbox isChecked={isUnderstood} onChange={setIsUnderstood}>
        {t.understood}
      </Checkbox>
      {problem && <WhatIsLeft />}
      <ProblemNotice problem={problem} />
      {isRunning && <CustodyProgress />}
      <Button look="danger" isDisabled={!isUnderstood} isPending={isRunning} onPress={() => run(deleteAll)}>
        {t.delete}
      </Button>
      {isDone && (
        <Dialog title={t.done} onClose={leave}>
          <p>{t.gone}</p>
          <SheetsLeftNotice left={left} />
          <OtherKeys />
          <Button look="primary" onPress={leave}>
            {t.signOut}
          </Button>
        </Dialog>
      )}
    </>
  );
}

/** After a failure. */
function WhatIsLeft(): ReactNode {
  const t = useTexts().deleteAll;
  const { data: hasBegun } = useOnce(() => engine().deletion.hasBegun());
  return hasBegun ? (
    <Notice tone="warning" title={t.unfinished}>
      {t.stay}
    </Notice>
  ) : (
    hasBegun === false && <Notice isLive title={t.notBegun} />
  );
}

/** A fresh start with a key file leaves the same key under another number. */
function OtherKeys(): ReactNode {
  const t = useTexts().deleteAll;
  const { kept = [] } = useOnce(() => engine().rescue.keys()).data ?? {};
  return kept.length > 0 && <Notice tone="warning">{t.otherKeys}</Notice>;
}
