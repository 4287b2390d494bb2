import type { ReactNode } from "react";
import { engine, useTopic } from "../../page/engine.js";
import { texts } from "../../page/language.js";
import { AskSecret } from "../protection/ask-secret.js";
import { KeyFileChoice } from "../rescue/key-file-choice.js";

const useTexts = texts({
  en: {
    secret: "First type your secret. You will need it when the passkey is gone.",
    file: "First choose your key file. You will need it when the passkey is gone.",
    next: "Continue",
  },
  de: {
    secret: "Geben Sie zuerst Ihr Geheimnis ein. Sie brauchen es, wenn der Passkey weg ist.",
    file: "Wählen Sie zuerst Ihre Schlüsseldatei. Sie brauchen sie, wenn der Passkey weg ist.",
    next: "Weiter",
  },
});

/** Makes the person show that they can get in without a passkey. */
export function ShowHolder({ onShown }: { onShown: () => void }): ReactNode {
  const t = useTexts();
  return useTopic("level") === "own" ? (
    <>
      <p>{t.file}</p>
      <KeyFileChoice onFile={(file) => engine().passkeys.confirmFile(file).then(onShown)} />
    </>
  ) : (
    <>
      <p>{t.secret}</p>
      <AskSecret label={t.next} onSecret={(secret) => engine().key.confirm(secret).then(onShown)} />
    </>
  );
}
