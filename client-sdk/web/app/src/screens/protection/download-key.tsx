import type { ReactNode } from "react";
import { download } from "../../page/download.js";
import { engine, useTopic } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useAction } from "../../page/work.js";
import { AskSecret } from "../../parts/secret/ask-secret.js";
import { Button } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";
import { ProblemNotice } from "../../ui/problem-notice.js";

/** The content of a card. It needs no vault. */
export function DownloadKey({ onDone }: { onDone: () => void }): ReactNode {
  const t = useTexts().downloadKey;
  const hasSecret = useTopic("level") === "custodians";
  const { run, problem } = useAction();
  function save(file: File): void {
    download(file, file.name);
    onDone();
  }
  return (
    <>
      <Notice isLive={false} tone="warning" title={t.warning}>
        {t.keep}
      </Notice>
      <ProblemNotice problem={problem} />
      {hasSecret ? (
        <AskSecret label={t.download} onSecret={(secret) => engine().key.download(secret).then(save)} />
      ) : (
        <Button look="primary" onPress={() => run(() => engine().key.spareOfService().then(save))}>
          {t.download}
        </Button>
      )}
    </>
  );
}
