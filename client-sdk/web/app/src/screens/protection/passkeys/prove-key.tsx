import type { ReactNode } from "react";
import { engine, useTopic } from "../../../page/engine.js";
import { useTexts } from "../../../page/language.js";
import { KeyFileChoice } from "../../../parts/key-file/key-file-choice.js";
import { AskSecret } from "../../../parts/secret/ask-secret.js";

/** Makes the person show that they can get in without a passkey. */
export function ProveKey({ onShown }: { onShown: () => void }): ReactNode {
  const t = useTexts().proveKey;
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
