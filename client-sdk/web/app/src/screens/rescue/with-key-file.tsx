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
    lead: "The file stays on this device. If custodians kept its key, they do so again afterwards, under a new secret.",
    secret: "Choose a new secret",
    keep: "Keep my key",
  },
  de: {
    title: "Schlüsseldatei verwenden",
    lead: "Die Datei bleibt auf diesem Gerät. Haben Verwahrer den Schlüssel gehütet, tun sie das danach wieder, unter einem neuen Geheimnis.",
    secret: "Wählen Sie ein neues Geheimnis",
    keep: "Schlüssel verwahren",
  },
});

export function WithKeyFile({ back }: { back: ReactNode }): ReactNode {
  const t = useTexts();
  const [file, setFile] = useState<File>();
  const action = useAction();

  async function take(chosen: File): Promise<void> {
    if (await engine().waysIn.isForCustodians(chosen)) {
      await engine().rescue.checkKey(chosen);
      setFile(chosen);
    } else {
      await engine().waysIn.openWithFile(chosen);
    }
  }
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
      <KeyFileChoice onFile={take} />
      {back}
    </Gate>
  );
}
