import { Download, TriangleAlert } from "lucide-react";
import type { ReactNode } from "react";
import { download } from "../../page/download.js";
import { engine } from "../../page/engine.js";
import { texts } from "../../page/language.js";
import { useAction } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { Gate } from "../../ui/gate.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { CustodyProgress } from "../../ui/progress.js";

const useTexts = texts({
  en: {
    title: "Keep this page open",
    lead: "Your secret was right. But it was your last attempt, and the connection broke before the custodians heard that it worked. Until they do, only this page has your key.",
    retry: "Try again",
    advice: "If that keeps failing, download your key. With that file, “I can't get in” lets you choose a new secret later.",
    download: "Download my key",
  },
  de: {
    title: "Lassen Sie diese Seite offen",
    lead: "Ihr Geheimnis war richtig. Es war aber Ihr letzter Versuch, und die Verbindung brach ab, bevor die Verwahrer vom Erfolg erfuhren. Bis dahin hat nur diese Seite Ihren Schlüssel.",
    retry: "Erneut versuchen",
    advice:
      "Klappt das nicht, laden Sie Ihren Schlüssel herunter. Mit der Datei können Sie später unter „Ich komme nicht hinein“ ein neues Geheimnis wählen.",
    download: "Schlüssel herunterladen",
  },
});

/** The app does not lock itself here. The screen loads with the first one, because the network may be gone. */
export function Endangered(): ReactNode {
  const t = useTexts();
  const { run, isRunning, problem } = useAction();
  const saving = useAction();
  return (
    <Gate icon={TriangleAlert} tone="danger" title={t.title} lead={t.lead} hasOnlyKey>
      <ProblemNotice problem={problem ?? saving.problem} />
      {isRunning && <CustodyProgress />}
      <Button look="primary" isPending={isRunning} onPress={() => run(() => engine().entrance.renew())}>
        {t.retry}
      </Button>
      <p className="muted small">{t.advice}</p>
      <Button icon={Download} onPress={() => saving.run(async () => download(await engine().rescue.keyFile(), "private.key"))}>
        {t.download}
      </Button>
    </Gate>
  );
}
