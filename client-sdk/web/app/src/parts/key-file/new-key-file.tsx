import { Download } from "lucide-react";
import { type ReactNode, useState } from "react";
import { downloadFile } from "../../page/download.js";
import { useTexts } from "../../page/language.js";
import { useAction } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { KeyFileChoice } from "./key-file-choice.js";

/** A page cannot see whether a download arrived. So the person must hand the file back. */
export function NewKeyFile({ make, onBack }: { make: () => Promise<File>; onBack: (file: File) => Promise<unknown> }): ReactNode {
  const t = useTexts().newKeyFile;
  const { run, problem } = useAction();
  const [isOffered, setIsOffered] = useState(false);

  async function save(): Promise<void> {
    downloadFile(await make());
    setIsOffered(true);
  }
  return (
    <>
      <Notice isLive={false} tone="warning" title={t.warning}>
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
