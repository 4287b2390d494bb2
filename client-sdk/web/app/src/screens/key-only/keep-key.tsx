import { FileKey, KeyRound } from "lucide-react";
import { type ReactNode, useState } from "react";
import { engine } from "../../page/engine.js";
import { useLockWhile } from "../../page/guards.js";
import { useTexts } from "../../page/language.js";
import { useAction } from "../../page/work.js";
import { KeyFileChoice } from "../../parts/key-file/key-file-choice.js";
import { NewSecret } from "../../parts/secret/new-secret.js";
import { Gate } from "../../ui/gate.js";

/** The first visit to an app that has no vault. */
export function KeepKey(): ReactNode {
  const t = useTexts().keepKey;
  const [file, setFile] = useState<File>();
  const action = useAction();
  useLockWhile(file !== undefined);
  return file ? (
    <Gate icon={KeyRound} title={t.secret} lead={t.why}>
      <NewSecret label={t.keep} action={action} onChosen={(secret) => engine().rescue.keep(file, secret)} />
    </Gate>
  ) : (
    <Gate icon={FileKey} title={t.title} lead={t.lead}>
      <KeyFileChoice
        onFile={(chosen) =>
          engine()
            .rescue.checkKey(chosen)
            .then(() => setFile(chosen))
        }
      />
    </Gate>
  );
}
