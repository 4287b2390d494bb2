import { Download } from "lucide-react";
import { type ReactNode, useState } from "react";
import { download } from "../../page/download.js";
import { texts } from "../../page/language.js";
import { useAction } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { KeyFileChoice } from "../rescue/key-file-choice.js";

const useTexts = texts({
  en: {
    warning: "Nobody can replace this file",
    keep: "Keep two copies in safe places, such as a USB stick and a password manager. Never send it to anybody, not even to support.",
    download: "Download my key",
    show: "Now choose the file that you have saved. That shows that it works.",
  },
  de: {
    warning: "Niemand kann diese Datei ersetzen",
    keep: "Bewahren Sie zwei Kopien sicher auf, etwa auf einem USB-Stick und im Passwortmanager. Senden Sie sie niemandem, auch nicht dem Support.",
    download: "Schlüssel herunterladen",
    show: "Wählen Sie jetzt die gespeicherte Datei. So zeigt sich, dass sie funktioniert.",
  },
});

/** A page cannot see whether a download arrived. So the person must hand the file back. */
export function NewKeyFile({ make, onBack }: { make: () => Promise<File>; onBack: (file: File) => Promise<unknown> }): ReactNode {
  const t = useTexts();
  const { run, problem } = useAction();
  const [isOffered, setIsOffered] = useState(false);

  async function save(): Promise<void> {
    const file = await make();
    download(file, file.name);
    setIsOffered(true);
  }
  return (
    <>
      <Notice tone="warning" title={t.warning}>
        {t.keep}
      </Notice>
      <ProblemNotice problem={problem} />
      <Button look={isOffered ? "plain" : "primary"} icon={Download} onPress={() => run(save)}>
        {t.download}
      </Button>
      {isOffered && (
        <>
          <p>{t.show}</p>
          <KeyFileChoice onFile={onBack} />
        </>
      )}
    </>
  );
}
