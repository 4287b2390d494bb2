/** People forget a secret that they never type. These screens ask for it, and replace a forgotten one. */
import { type ReactNode, useState } from "react";
import { engine } from "../../../page/engine.js";
import { useTexts } from "../../../page/language.js";
import { useSite } from "../../../page/site.js";
import { useAction, useOnce } from "../../../page/work.js";
import { KeyFileChoice } from "../../../parts/key-file/key-file-choice.js";
import { askPasskey } from "../../../parts/passkeys/touch.js";
import { AskSecret } from "../../../parts/secret/ask-secret.js";
import { EarlierStarts } from "../../../parts/secret/earlier-starts.js";
import { FewAttempts } from "../../../parts/secret/few-attempts.js";
import { ForgottenSecret } from "../../../parts/secret/forgotten-secret.js";
import { leaveTask, Task } from "../../../parts/tasks/task.js";
import { LinkButton } from "../../../ui/button.js";
import { Loaded } from "../../../ui/problem-notice.js";
import { toast } from "../../../ui/toast.js";

export function PractiseSecret(): ReactNode {
  const t = useTexts().practice;
  const canSpare = useOnce(() => engine().practice.hasAttemptsToSpare());
  async function check(secret: string): Promise<void> {
    // The form may be older than the last miss, or than another device's.
    if (!(await engine().practice.hasAttemptsToSpare())) {
      canSpare.retry();
      return;
    }
    await engine().key.confirm(secret).finally(canSpare.retry);
    toast(t.right);
    leaveTask();
  }
  return (
    <Task title={t.practise} lead={t.practiseWhy}>
      <Loaded query={canSpare}>{(can) => (can ? <AskSecret label={t.check} onSecret={check} /> : <FewAttempts />)}</Loaded>
      <LinkButton look="quiet" href="#/protection/forgot">
        {t.forgot}
      </LinkButton>
    </Task>
  );
}

/** It takes a passkey at the end, unless the person has chosen the spare key. Their passkeys may be lost, or on another device. */
export function ForgotSecret(): ReactNode {
  const t = useTexts().practice;
  const { settings } = useSite();
  const passkeys = useOnce(() => engine().passkeys.listUsable());
  const action = useAction();
  const [file, setFile] = useState<File>();

  async function take(chosen: File): Promise<void> {
    await engine().practice.checkSpare(chosen);
    setFile(chosen);
  }
  async function replace(secret: string, number: number | undefined): Promise<void> {
    await engine().practice.replaceSecret(file ?? (await askPasskey(passkeys.data ?? [], settings)), secret, number);
    toast(t.kept);
    leaveTask();
  }
  return (
    <Task title={t.choose} lead={t.chooseWhy}>
      <Loaded query={passkeys}>
        {({ length }) =>
          length === 0 && !file ? (
            <>
              <p>{t.noPasskey}</p>
              <KeyFileChoice onFile={take} />
            </>
          ) : (
            <>
              {!file && <p>{t.passkeyAtEnd}</p>}
              <ForgottenSecret canChange={() => engine().practice.canChangeSecret()} action={action} onChosen={replace} />
              {!file && !action.isRunning && <KeyFileChoice label={t.spareInstead} onFile={take} />}
              {!action.isRunning && <EarlierStarts />}
            </>
          )
        }
      </Loaded>
    </Task>
  );
}
