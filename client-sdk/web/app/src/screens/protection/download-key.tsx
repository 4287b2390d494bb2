import type { ReactNode } from "react";
import { download } from "../../page/download.js";
import { engine, useTopic } from "../../page/engine.js";
import { texts } from "../../page/language.js";
import { useAction } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { AskSecret } from "./ask-secret.js";

const useTexts = texts({
  en: {
    warning: "Whoever has this file needs no secret",
    keep: "Put it on a USB stick in a safe place. Then delete it from this device. Never send it to anybody, not even to support.",
    download: "Download my key",
  },
  de: {
    warning: "Wer diese Datei hat, braucht kein Geheimnis",
    keep: "Legen Sie sie auf einem USB-Stick an einen sicheren Ort. Löschen Sie sie dann von diesem Gerät. Senden Sie sie niemandem, auch nicht dem Support.",
    download: "Schlüssel herunterladen",
  },
});

/** The content of a card. It needs no vault. */
export function DownloadKey({ onDone }: { onDone: () => void }): ReactNode {
  const t = useTexts();
  const hasSecret = useTopic("level") === "custodians";
  const { run, problem } = useAction();
  function save(file: File): void {
    download(file, file.name);
    onDone();
  }
  return (
    <>
      <Notice tone="warning" title={t.warning}>
        {t.keep}
      </Notice>
      <ProblemNotice problem={problem} />
      {hasSecret ? (
        <AskSecret label={t.download} onSecret={(secret) => engine().key.download(secret).then(save)} />
      ) : (
        <Button look="primary" onPress={() => run(() => engine().moves.spareOfService().then(save))}>
          {t.download}
        </Button>
      )}
    </>
  );
}
