import { Fingerprint } from "lucide-react";
import type { ReactNode } from "react";
import { engine } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useSite } from "../../page/site.js";
import { useAction, useOnce } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { KeyFileChoice } from "../key-file/key-file-choice.js";
import { askPasskey } from "./touch.js";

/** For a person who has no custodians, has come by a passkey, and may have lost the key file. */
export function ConfirmWithPasskey({ onConfirmed }: { onConfirmed: () => void }): ReactNode {
  const t = useTexts().confirmWithPasskey;
  const { settings } = useSite();
  const { data: passkeys = [] } = useOnce(() => engine().passkeys.listUsable());
  const { run, isRunning, problem } = useAction();

  async function confirm(): Promise<void> {
    await engine().passkeys.confirm(await askPasskey(passkeys, settings));
    onConfirmed();
  }
  return (
    <>
      <p>{t.show}</p>
      <ProblemNotice problem={problem} />
      <Button look="primary" icon={Fingerprint} isDisabled={passkeys.length === 0} isPending={isRunning} onPress={() => run(confirm)}>
        {t.passkey}
      </Button>
      <KeyFileChoice label={t.file} onFile={(file) => engine().passkeys.confirmFile(file).then(onConfirmed)} />
    </>
  );
}
