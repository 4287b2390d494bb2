import { ShieldAlert } from "lucide-react";
import { type ReactNode, useState } from "react";
import type { Problem } from "../../bridge/problem.js";
import type { Entrance } from "../../engine/entrance/entrance.js";
import { downloadFile } from "../../page/download.js";
import { engine, lockAllTabs } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useAction } from "../../page/work.js";
import { KeyFileInstead } from "../../parts/key-file/key-file-instead.js";
import { Button } from "../../ui/button.js";
import { FormDialog } from "../../ui/dialog.js";
import { Gate } from "../../ui/gate.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { CantGetIn } from "./cant-get-in.js";
import { NoVault } from "./no-vault.js";

/** The key is back, and the vault does not open. */
export function VaultNotOpen({ problem }: { problem: Problem }): ReactNode {
  const t = useTexts().vaultNotOpen;
  const action = useAction();
  const [shown, setShown] = useState<"question" | "otherWays">();
  // A vault that was deleted and begun again elsewhere can contradict this browser in other ways.
  const question = t.questions[problem.kind === "vault.untrustworthy" ? "vault.lacksChanges" : problem.kind];
  const isReset = problem.kind === "vault.replaced";
  const open = (way: Parameters<Entrance["open"]>[0]): Promise<void> => engine().entrance.open(way);
  if (problem.kind === "vault.missing") {
    return <NoVault />;
  }
  if (shown === "otherWays") {
    return <CantGetIn reason="asked" onBack={() => setShown(undefined)} />;
  }
  return (
    <Gate icon={ShieldAlert} tone="warning" title={isReset ? t.reset : t.title} lead={isReset ? t.resetAdvice : t.lead}>
      <ProblemNotice problem={action.problem ?? (isReset ? undefined : problem)} />
      <Button look="primary" isPending={action.isRunning} onPress={() => action.run(() => open(isReset ? "undoReset" : "openVault"))}>
        {isReset ? t.undo : t.retry}
      </Button>
      {question && <Button onPress={() => setShown("question")}>{question.button}</Button>}
      {(problem.kind === "vault.wrongRoot" || problem.kind === "key.tooShort") && (
        <>
          <KeyFileInstead />
          <Button onPress={() => action.run(() => engine().rescue.keyFile().then(downloadFile))}>{t.download}</Button>
          <Button onPress={() => setShown("otherWays")}>{t.otherWays}</Button>
        </>
      )}
      <Button look="quiet" onPress={lockAllTabs}>
        {t.lock}
      </Button>
      {question && shown === "question" && (
        <FormDialog
          isDangerous
          title={question.title}
          action={question.button}
          onSubmit={() => open("believeVault")}
          onClose={() => setShown(undefined)}
        >
          <p>{question.text}</p>
        </FormDialog>
      )}
    </Gate>
  );
}
