import { FileKey, KeyRound } from "lucide-react";
import { type ReactNode, useState } from "react";
import { engine } from "../../page/engine.js";
import { useLockWhile } from "../../page/guards.js";
import { useTexts } from "../../page/language.js";
import { useSite } from "../../page/site.js";
import { useAction } from "../../page/work.js";
import { KeyFileChoice } from "../../parts/key-file/key-file-choice.js";
import { ForgottenSecret } from "../../parts/secret/forgotten-secret.js";
import { Button } from "../../ui/button.js";
import { Gate } from "../../ui/gate.js";
import { Notice } from "../../ui/notice.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { toast } from "../../ui/toast.js";

export function WithKeyFile({ back }: { back: ReactNode }): ReactNode {
  const t = useTexts().withKeyFile;
  const ofChange = useTexts().changeSecret;
  const [file, setFile] = useState<File>();
  const action = useAction();
  useLockWhile(file !== undefined);

  async function take(chosen: File): Promise<void> {
    if (await engine().waysIn.isForCustodians(chosen)) {
      await engine().rescue.checkKey(chosen);
      setFile(chosen);
    } else {
      await engine().waysIn.openWithFile(chosen);
    }
  }
  async function setSecret(key: File, secret: string, number: number | undefined): Promise<void> {
    await (number === undefined ? engine().rescue.changeSecret(key, secret) : engine().rescue.keep(key, secret, number));
    toast(ofChange.changed);
  }
  return file ? (
    <Gate icon={KeyRound} title={t.secret}>
      {!action.isRunning && <OnlyOpen file={file} />}
      <ForgottenSecret
        canChange={() => engine().rescue.canChangeSecret(file)}
        action={action}
        onChosen={(secret, number) => setSecret(file, secret, number)}
      />
    </Gate>
  ) : (
    <Gate icon={FileKey} title={t.title} lead={t.lead}>
      <KeyFileChoice onFile={take} />
      {back}
    </Gate>
  );
}

/** An heir needs no secret, and no fresh start. This changes nothing at the custodians. */
function OnlyOpen({ file }: { file: File }): ReactNode {
  const t = useTexts().withKeyFile;
  const { run, isRunning, problem } = useAction();
  const button = (
    <Button isPending={isRunning} onPress={() => run(() => engine().waysIn.openWithFile(file))}>
      {t.open}
    </Button>
  );
  return (
    useSite().settings.vault && (
      <>
        <Notice title={t.others} actions={button} />
        <ProblemNotice problem={problem} />
      </>
    )
  );
}
