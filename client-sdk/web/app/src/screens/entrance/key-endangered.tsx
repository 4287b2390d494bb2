import { Download, TriangleAlert } from "lucide-react";
import type { ReactNode } from "react";
import { downloadFile } from "../../page/download.js";
import { engine } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useAction } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { Gate } from "../../ui/gate.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { CustodyProgress } from "../../ui/progress.js";

/** The app does not lock itself here. The screen loads with the first one, because the network may be gone. */
export function KeyEndangered(): ReactNode {
  const t = useTexts().endangered;
  const { run, isRunning, problem } = useAction();
  const saving = useAction();
  return (
    <Gate icon={TriangleAlert} tone="danger" title={t.title} lead={t.lead} hasOnlyKey>
      <ProblemNotice problem={problem ?? saving.problem} />
      {isRunning && <CustodyProgress />}
      <Button look="primary" isPending={isRunning} onPress={() => run(() => engine().entrance.renew())}>
        {t.retry}
      </Button>
      <p className="muted small">{t.advice}</p>
      <Button icon={Download} onPress={() => saving.run(() => engine().rescue.keyFile().then(downloadFile))}>
        {t.download}
      </Button>
    </Gate>
  );
}
