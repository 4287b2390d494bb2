import { FileKey, KeyRound } from "lucide-react";
import { type ReactNode, useState } from "react";
import { engine } from "../../page/engine.js";
import { texts } from "../../page/language.js";
import { useAction } from "../../page/work.js";
import { Gate } from "../../ui/gate.js";
import { NewSecret } from "../entrance/new-secret.js";
import { FreshStart } from "./fresh-start.js";
import { KeyFileChoice } from "./key-file-choice.js";

const useTexts = texts({
  en: {
    title: "Use your key file",
    lead: "The file stays on this device. Afterwards the custodians keep its key for you, under a new secret.",
    secret: "Choose a new secret",
    keep: "Keep my key",
  },
  de: {
    title: "Schlüsseldatei verwenden",
    lead: "Die Datei bleibt auf diesem Gerät. Danach hüten die Verwahrer den Schlüssel für Sie, unter einem neuen Geheimnis.",
    secret: "Wählen Sie ein neues Geheimnis",
    keep: "Schlüssel verwahren",
  },
});

export function WithKeyFile({ back }: { back: ReactNode }): ReactNode {
  const t = useTexts();
  const [file, setFile] = useState<File>();
  const action = useAction();
  return file ? (
    <Gate icon={KeyRound} title={t.secret}>
      <FreshStart>
        {(number) => (
          <NewSecret label={t.keep} action={action} onChosen={(secret) => action.run(() => engine().rescue.keep(file, secret, number))} />
        )}
      </FreshStart>
    </Gate>
  ) : (
    <Gate icon={FileKey} title={t.title} lead={t.lead}>
      <KeyFileChoice onChosen={setFile} />
      {back}
    </Gate>
  );
}
