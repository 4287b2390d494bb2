import { LockKeyhole } from "lucide-react";
import { type ReactNode, useState } from "react";
import type { Locked } from "../../engine/stage.js";
import { engine } from "../../page/engine.js";
import { texts } from "../../page/language.js";
import { useIsLoginTooOld, useSite } from "../../page/site.js";
import { useAction } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { Gate } from "../../ui/gate.js";
import { Notice } from "../../ui/notice.js";
import { CantGetIn, Keyless } from "../later.js";
import { RequestWaits } from "./request-waits.js";
import { SecretForm } from "./secret-form.js";
import { SignIn } from "./sign-in.js";

const useTexts = texts({
  en: {
    vault: "Unlock your vault",
    key: "Get your key back",
    restart: (number: number) => `Type the secret of fresh start ${number}.`,
    unlock: "Unlock",
    getBack: "Get my key back",
    keyFile: "I have a key file",
    cantGetIn: "I can't get in",
    foreign: (count: number) => `${count === 1 ? "One attempt" : `${count} attempts`} came from another device`,
    foreignAdvice: "If that was not you, somebody has your sign-in. Change its password.",
  },
  de: {
    vault: "Tresor entsperren",
    key: "Schlüssel zurückholen",
    restart: (number: number) => `Geben Sie das Geheimnis von Neubeginn ${number} ein.`,
    unlock: "Entsperren",
    getBack: "Meinen Schlüssel zurückholen",
    keyFile: "Ich habe eine Schlüsseldatei",
    cantGetIn: "Ich komme nicht hinein",
    foreign: (count: number) => `${count === 1 ? "Ein Versuch kam" : `${count} Versuche kamen`} von einem anderen Gerät`,
    foreignAdvice: "Wenn Sie das nicht waren, kennt jemand Ihre Anmeldung. Ändern Sie deren Passwort.",
  },
});

export function Unlock({ stage }: { stage: Locked }): ReactNode {
  const t = useTexts();
  const { vault, levels } = useSite().settings;
  const action = useAction();
  const [way, setWay] = useState<"help" | "keyFile">();
  if (useIsLoginTooOld() && !action.isRunning) {
    return <SignIn />;
  }
  if (stage.isExhausted) {
    return <CantGetIn reason="exhausted" />;
  }
  if (way) {
    const back = (): void => setWay(undefined);
    return way === "help" ? <CantGetIn reason="asked" onBack={back} /> : <Keyless onBack={back} />;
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
        onTyping={() => void engine().entrance.recount()}
        onSubmit={(secret) => action.run(() => engine().entrance.unlock(secret))}
      />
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
