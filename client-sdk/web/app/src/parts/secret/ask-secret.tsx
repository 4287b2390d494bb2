import type { ReactNode } from "react";
import { engine, useTopic } from "../../page/engine.js";
import { useAction, useReading } from "../../page/work.js";
import { Loaded, OldLoginNotice } from "../../ui/problem-notice.js";
import { EarlierStarts } from "./earlier-starts.js";
import { SecretForm } from "./secret-form.js";

interface AskSecretProps {
  /** The words on the button. */
  readonly label: string;
  readonly onSecret: (secret: string) => Promise<unknown>;
}

/** Asks a person who has unlocked for their secret again. It shows the attempts before they type, and again after each failure. */
export function AskSecret({ label, onSecret }: AskSecretProps): ReactNode {
  const attempts = useReading(() => engine().key.attempts(), "", useTopic("keyChanges"));
  const action = useAction();

  async function submit(secret: string): Promise<void> {
    try {
      await onSecret(secret);
    } catch (thrown) {
      attempts.retry();
      throw thrown;
    }
  }
  return (
    <>
      {!action.problem && !attempts.problem && <OldLoginNotice />}
      <Loaded query={attempts}>
        {(data) => <SecretForm attempts={data} label={label} action={action} onSubmit={(secret) => action.run(() => submit(secret))} />}
      </Loaded>
      {!action.isRunning && <EarlierStarts />}
    </>
  );
}
