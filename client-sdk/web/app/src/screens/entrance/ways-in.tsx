/** The screens before the vault that ask for no secret. */
import { FileKey } from "lucide-react";
import { type ReactNode, useState } from "react";
import { engine } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useNeedsNewLogin, useSite } from "../../page/site.js";
import { useAction } from "../../page/work.js";
import { KeyFileChoice } from "../../parts/key-file/key-file-choice.js";
import { KeyFileInstead } from "../../parts/key-file/key-file-instead.js";
import { LEVEL_ICONS, useLevelTexts } from "../../parts/levels/level-texts.js";
import { Button } from "../../ui/button.js";
import { Gate } from "../../ui/gate.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { ListProgress } from "../../ui/progress.js";
import { CantGetIn } from "../rescue/lazy.js";
import { RequestWaits } from "./request-waits.js";
import { SignIn } from "./sign-in.js";

export function OpenWithService(): ReactNode {
  const t = useTexts().waysIn;
  const { present } = useLevelTexts().service;
  const { run, isRunning, problem } = useAction();
  if (useNeedsNewLogin() && !isRunning) {
    return <SignIn />;
  }
  return (
    <Gate icon={LEVEL_ICONS.service} title={t.welcome} lead={`${present}.`}>
      <RequestWaits />
      <ProblemNotice problem={problem} />
      {isRunning && <ListProgress />}
      <Button autoFocus look="primary" isPending={isRunning} onPress={() => run(() => engine().waysIn.openWithService())}>
        {t.open}
      </Button>
      {problem && <KeyFileInstead />}
    </Gate>
  );
}

/** The person has a vault, and nobody else keeps its key. Or they have chosen the key file over the secret, and can go back. */
export function OpenWithKeyFile({ loss, onBack }: { loss?: "certain" | "possible" | undefined; onBack?: () => void }): ReactNode {
  const t = useTexts().waysIn;
  const { levels, custodians } = useSite().settings;
  const [needsHelp, setNeedsHelp] = useState(false);
  if (loss === "certain") {
    return <CantGetIn reason="lost" />;
  }
  if (custodians && !levels.includes("own")) {
    return <CantGetIn reason={loss ? "maybeLost" : "keyless"} />;
  }
  if (needsHelp) {
    return <CantGetIn reason={loss ? "maybeLost" : "fileLost"} onBack={() => setNeedsHelp(false)} />;
  }
  return (
    <Gate icon={FileKey} title={t.title} lead={t.stays}>
      <RequestWaits />
      <KeyFileChoice onFile={(file) => engine().waysIn.openWithFile(file)} />
      {loss && <p className="muted">{t.hadSecret}</p>}
      <Button look="quiet" onPress={onBack ?? (() => setNeedsHelp(true))}>
        {onBack ? t.back : t.cantGetIn}
      </Button>
    </Gate>
  );
}
