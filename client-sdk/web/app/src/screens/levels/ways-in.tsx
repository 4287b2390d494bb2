/** The screens before the vault that ask for no secret. */
import { FileKey } from "lucide-react";
import { type ReactNode, useState } from "react";
import { engine } from "../../page/engine.js";
import { texts } from "../../page/language.js";
import { useIsLoginTooOld, useSite } from "../../page/site.js";
import { useAction } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { Gate } from "../../ui/gate.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { RequestWaits } from "../entrance/request-waits.js";
import { SignIn } from "../entrance/sign-in.js";
import { CantGetIn } from "../later.js";
import { KeyFileChoice } from "../rescue/key-file-choice.js";
import { LEVEL_ICONS, useLevelTexts } from "./level-texts.js";

const useTexts = texts({
  en: {
    welcome: "Welcome back",
    open: "Open my vault",
    title: "Unlock your vault",
    stays: "Your key file opens it. The file stays on this device.",
    instead: "Use my key file instead",
    back: "Back",
    cantGetIn: "I can't get in",
  },
  de: {
    welcome: "Willkommen zurück",
    open: "Tresor öffnen",
    title: "Tresor entsperren",
    stays: "Ihre Schlüsseldatei öffnet ihn. Die Datei bleibt auf diesem Gerät.",
    instead: "Stattdessen die Schlüsseldatei verwenden",
    back: "Zurück",
    cantGetIn: "Ich komme nicht hinein",
  },
});

export function WithService(): ReactNode {
  const t = useTexts();
  const { present } = useLevelTexts().service;
  const { run, isRunning, problem } = useAction();
  if (useIsLoginTooOld() && !isRunning) {
    return <SignIn />;
  }
  return (
    <Gate icon={LEVEL_ICONS.service} title={t.welcome} lead={present}>
      <RequestWaits />
      <ProblemNotice problem={problem} />
      <Button autoFocus look="primary" isPending={isRunning} onPress={() => run(() => engine().waysIn.openWithService())}>
        {t.open}
      </Button>
      {problem && <KeyFileInstead />}
    </Gate>
  );
}

/** The person has a vault, and nobody else keeps its key. Or they have chosen the key file over the secret, and can go back. */
export function Keyless({ onBack }: { onBack?: () => void }): ReactNode {
  const t = useTexts();
  const { levels, custodians } = useSite().settings;
  const [needsHelp, setNeedsHelp] = useState(false);
  if (custodians && !levels.includes("own")) {
    return <CantGetIn reason="keyless" />;
  }
  if (needsHelp) {
    return <CantGetIn reason="fileLost" onBack={() => setNeedsHelp(false)} />;
  }
  return (
    <Gate icon={FileKey} title={t.title} lead={t.stays}>
      <RequestWaits />
      <KeyFileChoice onFile={(file) => engine().waysIn.openWithFile(file)} />
      <Button look="quiet" onPress={onBack ?? (() => setNeedsHelp(true))}>
        {onBack ? t.back : t.cantGetIn}
      </Button>
    </Gate>
  );
}

/** A key file needs neither the custodians nor the service. */
export function KeyFileInstead(): ReactNode {
  return <KeyFileChoice label={useTexts().instead} onFile={(file) => engine().waysIn.openWithFile(file)} />;
}
