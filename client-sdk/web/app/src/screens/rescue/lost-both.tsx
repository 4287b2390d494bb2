import { SearchX } from "lucide-react";
import type { ReactNode } from "react";
import { engine } from "../../page/engine.js";
import { useFormats } from "../../page/formats.js";
import { texts } from "../../page/language.js";
import { useAction, useOnce } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { Gate } from "../../ui/gate.js";
import { Notice } from "../../ui/notice.js";
import { Loaded, ProblemNotice } from "../../ui/problem-notice.js";
import { FreshStart } from "./fresh-start.js";

const useTexts = texts({
  en: {
    title: "Begin again",
    lead: "Without your secret or your key file, nobody can open what you stored. Not even we can.",
    why: "You can get a new, empty vault in 30 days. The wait protects you from somebody who has stolen your sign-in.",
    reset: "Ask for a new vault",
    due: (date: string) => `You can begin again on ${date}`,
    until: "Come back here then. If you find your secret meanwhile, unlock as usual, and cancel this.",
    begin: "Begin again",
  },
  de: {
    title: "Neu anfangen",
    lead: "Ohne Geheimnis oder Schlüsseldatei kann niemand öffnen, was Sie gespeichert haben. Auch wir nicht.",
    why: "In 30 Tagen können Sie einen neuen, leeren Tresor bekommen. Die Frist schützt Sie vor jemandem, der Ihre Anmeldung gestohlen hat.",
    reset: "Neuen Tresor beantragen",
    due: (date: string) => `Sie können am ${date} neu anfangen`,
    until: "Kommen Sie dann hierher zurück. Finden Sie vorher Ihr Geheimnis, entsperren Sie wie gewohnt und brechen Sie dies ab.",
    begin: "Neu anfangen",
  },
});

export function LostBoth({ back }: { back: ReactNode }): ReactNode {
  const t = useTexts();
  const { dateAndTime } = useFormats();
  const vault = useOnce(() => engine().rescue.vault());
  const { run, isRunning, problem } = useAction();
  const button = (label: string, work: () => Promise<void>): ReactNode => (
    <Button look="primary" isPending={isRunning} onPress={() => run(work)}>
      {label}
    </Button>
  );
  return (
    <Gate icon={SearchX} title={t.title} lead={t.lead}>
      <ProblemNotice problem={problem} />
      <Loaded query={vault}>
        {({ isInUse, resetTime }) =>
          !isInUse ? (
            <FreshStart>{(number) => button(t.begin, () => engine().rescue.choose(number))}</FreshStart>
          ) : resetTime ? (
            <Notice title={t.due(dateAndTime(resetTime))}>{t.until}</Notice>
          ) : (
            <>
              <p>{t.why}</p>
              {button(t.reset, () => engine().rescue.reset().then(vault.retry))}
            </>
          )
        }
      </Loaded>
      {back}
    </Gate>
  );
}
