import { LockKeyhole } from "lucide-react";
import { type ReactNode, useState } from "react";
import type { LockedStage } from "../../bridge/stage.js";
import { engine } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { saveSecret, useNameOfSecret } from "../../page/password-manager.js";
import { useNeedsNewLogin, useSite } from "../../page/site.js";
import { useAction } from "../../page/work.js";
import { EarlierStarts } from "../../parts/secret/earlier-starts.js";
import { SecretForm } from "../../parts/secret/secret-form.js";
import { Button } from "../../ui/button.js";
import { Gate } from "../../ui/gate.js";
import { Notice } from "../../ui/notice.js";
import { CantGetIn } from "../rescue/lazy.js";
import { OpenWithKeyFile } from "./lazy.js";
import { RequestWaits } from "./request-waits.js";
import { SignIn } from "./sign-in.js";

export function Unlock({ stage }: { stage: LockedStage }): ReactNode {
  const t = useTexts().unlock;
  const { vault, levels } = useSite().settings;
  const action = useAction();
  const [way, setWay] = useState<"help" | "keyFile">();
  const name = useNameOfSecret();

  /** The secret of another key, such as an earlier start's, must not replace the saved secret that opens the vault. */
  async function unlock(secret: string): Promise<void> {
    if (await engine().entrance.unlock(secret)) {
      saveSecret(name, secret);
    }
  }
  if (useNeedsNewLogin() && !action.isRunning) {
    return <SignIn />;
  }
  if (stage.isExhausted) {
    return <CantGetIn reason="exhausted" />;
  }
  if (way) {
    const back = (): void => setWay(undefined);
    return way === "help" ? <CantGetIn reason="asked" onBack={back} /> : <OpenWithKeyFile onBack={back} />;
  }
  return (
    <Gate icon={LockKeyhole} title={vault ? t.vault : t.key} lead={stage.restart > 0 && t.restart(stage.restart)}>
      <RequestWaits />
      {stage.foreignAttempts > 0 && (
        <Notice tone="warning" title={t.foreign(stage.foreignAttempts)}>
          {t.foreignAdvice}
        </Notice>
      )}
      <SecretForm
        attempts={stage}
        label={vault ? t.unlock : t.getBack}
        action={action}
        onTyping={() => void engine().entrance.prepare()}
        onSubmit={(secret) => action.run(() => unlock(secret))}
      />
      {action.problem?.kind === "custody.wrongSecret" && <EarlierStarts isLocked />}
      {levels.includes("own") && (
        <Button look="quiet" isDisabled={action.isRunning} onPress={() => setWay("keyFile")}>
          {t.keyFile}
        </Button>
      )}
      <Button look="quiet" isDisabled={action.isRunning} onPress={() => setWay("help")}>
        {t.cantGetIn}
      </Button>
    </Gate>
  );
}
