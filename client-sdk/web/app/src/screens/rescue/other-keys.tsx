import { KeyRound, RotateCcw } from "lucide-react";
import type { ReactNode } from "react";
import { engine } from "../../page/engine.js";
import { useFormats } from "../../page/formats.js";
import { texts } from "../../page/language.js";
import { useOnce } from "../../page/work.js";
import { Gate } from "../../ui/gate.js";
import { Notice } from "../../ui/notice.js";
import { Loaded } from "../../ui/problem-notice.js";
import { Options } from "./options.js";

const useTexts = texts({
  en: {
    title: "Which key do you want to use?",
    lead: "Pick only a number that you wrote down yourself. Somebody with your sign-in could have made the others, to test a guess of your secret.",
    none: "The custodians keep no other key for you. Check that you are signed in with the right account.",
    name: (number: number) => (number === 0 ? "Your first key" : `Fresh start ${number}`),
    since: (date: string) => `Stored on ${date}`,
  },
  de: {
    title: "Welchen Schlüssel möchten Sie verwenden?",
    lead: "Wählen Sie nur eine Nummer, die Sie selbst notiert haben. Andere kann jemand mit Ihrer Anmeldung angelegt haben, um Ihr Geheimnis zu erraten.",
    none: "Die Verwahrer haben keinen anderen Schlüssel für Sie. Prüfen Sie, ob Sie mit dem richtigen Konto angemeldet sind.",
    name: (number: number) => (number === 0 ? "Ihr erster Schlüssel" : `Neubeginn ${number}`),
    since: (date: string) => `Gespeichert am ${date}`,
  },
});

export function OtherKeys({ back }: { back: ReactNode }): ReactNode {
  const t = useTexts();
  const { date } = useFormats();
  const keys = useOnce(() => engine().rescue.keys());
  return (
    <Gate icon={RotateCcw} title={t.title} lead={t.lead}>
      <Loaded query={keys}>
        {({ kept, present }) => {
          const options = kept
            .filter(({ number }) => number !== present)
            .map(({ number, created }) => ({
              icon: KeyRound,
              title: t.name(number),
              detail: created ? t.since(date(created)) : "",
              onPress: () => void engine().rescue.choose(number),
            }));
          return options.length > 0 ? <Options options={options} /> : <Notice>{t.none}</Notice>;
        }}
      </Loaded>
      {back}
    </Gate>
  );
}
