import { KeyRound } from "lucide-react";
import type { ReactNode } from "react";
import { engine } from "../../page/engine.js";
import { texts } from "../../page/language.js";
import { useAction } from "../../page/work.js";
import { Gate } from "../../ui/gate.js";
import { CantGetIn } from "../later.js";
import { NewSecret } from "./new-secret.js";
import { RequestWaits } from "./request-waits.js";

const useTexts = texts({
  en: {
    title: "Choose your secret",
    lead: "Several custodians each keep a part of your vault's key. Your secret puts the parts together, on any device. They never see it.",
    create: "Create my vault",
  },
  de: {
    title: "Wählen Sie Ihr Geheimnis",
    lead: "Mehrere Verwahrer hüten je einen Teil Ihres Tresorschlüssels. Ihr Geheimnis setzt die Teile zusammen, auf jedem Gerät. Die Verwahrer sehen es nie.",
    create: "Tresor anlegen",
  },
});

export function FirstTime(): ReactNode {
  const t = useTexts();
  const action = useAction();
  if (action.problem?.kind === "custody.severalKeys") {
    return <CantGetIn reason="remains" />;
  }
  return (
    <Gate icon={KeyRound} title={t.title} lead={t.lead}>
      <RequestWaits />
      <NewSecret label={t.create} action={action} onChosen={(secret) => action.run(() => engine().entrance.begin(secret))} />
    </Gate>
  );
}
