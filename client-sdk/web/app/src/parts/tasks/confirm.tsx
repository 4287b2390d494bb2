import type { ReactNode } from "react";
import { engine, useTopic } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useOnce } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { Loaded } from "../../ui/problem-notice.js";
import { KeyFileChoice } from "../key-file/key-file-choice.js";
import { ConfirmWithPasskey } from "../passkeys/confirm-with-passkey.js";
import { AskSecret } from "../secret/ask-secret.js";

/** Asks again for what opened the vault: the secret, the key file, or the passkey of somebody who has no secret. */
export function Confirm({ label, onConfirmed }: { label: string; onConfirmed: () => void }): ReactNode {
  const t = useTexts().confirmKeyFile;
  const level = useTopic("level");
  // A tab that stayed unlocked has not seen the file, and its person may have no passkey.
  const state = useOnce(
    async () => level === "own" && ((await engine().key.isFromHolder()) || (await engine().passkeys.list()).length === 0),
    level,
  );
  if (level === "custodians") {
    return <AskSecret label={label} onSecret={(secret) => engine().key.confirm(secret).then(onConfirmed)} />;
  }
  return (
    <Loaded query={state}>
      {(needsFile) =>
        needsFile ? (
          <>
            <p>{t.show}</p>
            <KeyFileChoice onFile={(file) => engine().passkeys.confirmFile(file).then(onConfirmed)} />
          </>
        ) : level === "own" ? (
          <ConfirmWithPasskey onConfirmed={onConfirmed} />
        ) : (
          <Button look="primary" onPress={onConfirmed}>
            {label}
          </Button>
        )
      }
    </Loaded>
  );
}
