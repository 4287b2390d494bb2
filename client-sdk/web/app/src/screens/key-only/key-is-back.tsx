import { Download, KeyRound, ShieldCheck } from "lucide-react";
import { type ReactNode, useState } from "react";
import { download } from "../../page/download.js";
import { engine, lockAllTabs } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useAction } from "../../page/work.js";
import { ChangeSecret } from "../../parts/secret/change-secret.js";
import { Button } from "../../ui/button.js";
import { Gate } from "../../ui/gate.js";
import { ProblemNotice } from "../../ui/problem-notice.js";

/** What an app without a vault shows behind the secret. */
export function KeyIsBack(): ReactNode {
  const t = useTexts().keyIsBack;
  const { run, problem } = useAction();
  const [isChanging, setIsChanging] = useState(false);
  if (isChanging) {
    return (
      <Gate icon={KeyRound} title={t.change}>
        <ChangeSecret onDone={() => setIsChanging(false)} />
      </Gate>
    );
  }
  return (
    <Gate icon={ShieldCheck} tone="good" title={t.title} lead={t.lead}>
      <ProblemNotice problem={problem} />
      <Button look="primary" icon={Download} onPress={() => run(async () => download(await engine().rescue.keyFile(), "private.key"))}>
        {t.download}
      </Button>
      <Button onPress={() => setIsChanging(true)}>{t.change}</Button>
      <Button look="quiet" onPress={lockAllTabs}>
        {t.lock}
      </Button>
    </Gate>
  );
}
