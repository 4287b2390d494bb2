import { FileKey, KeyRound } from "lucide-react";
import { type ReactNode, useState } from "react";
import { engine } from "../../page/engine.js";
import { texts } from "../../page/language.js";
import { useAction } from "../../page/work.js";
import { Gate } from "../../ui/gate.js";
import { NewSecret } from "../entrance/new-secret.js";
import { KeyFileChoice } from "../rescue/key-file-choice.js";

const useTexts = texts({
  en: {
    title: "Keep a key",
    lead: "This device encrypts your key, and splits what opens it among several custodians. None of them can read it.",
    secret: "Choose your secret",
    why: "With your sign-in and this secret, you get the key back on any device.",
    keep: "Keep my key",
  },
  de: {
    title: "Einen Schlüssel verwahren",
    lead: "Dieses Gerät verschlüsselt Ihren Schlüssel und verteilt, was ihn öffnet, auf mehrere Verwahrer. Keiner von ihnen kann ihn lesen.",
    secret: "Wählen Sie Ihr Geheimnis",
    why: "Mit Ihrer Anmeldung und diesem Geheimnis bekommen Sie den Schlüssel auf jedem Gerät zurück.",
    keep: "Schlüssel verwahren",
  },
});

/** The first visit to an app that has no vault. */
export function KeepKey(): ReactNode {
  const t = useTexts();
  const [file, setFile] = useState<File>();
  const action = useAction();
  return file ? (
    <Gate icon={KeyRound} title={t.secret} lead={t.why}>
      <NewSecret label={t.keep} action={action} onChosen={(secret) => action.run(() => engine().rescue.keep(file, secret))} />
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
