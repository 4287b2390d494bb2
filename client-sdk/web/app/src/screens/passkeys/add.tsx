import { createPasskey, forgetPasskey } from "@custodian/client/passkey";
import { Fingerprint, LifeBuoy, LockKeyholeOpen, ShieldAlert } from "lucide-react";
import { type ReactNode, useState } from "react";
import type { Passkey } from "../../engine/passkeys/rules.js";
import { problemOf } from "../../engine/problem.js";
import { engine, useTopic } from "../../page/engine.js";
import { texts } from "../../page/language.js";
import { useSite } from "../../page/site.js";
import { useAction, useOnce } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { Form } from "../../ui/fields.js";
import { Points } from "../../ui/gate.js";
import { Loaded, ProblemNotice } from "../../ui/problem-notice.js";
import { toast } from "../../ui/toast.js";
import { AskSecret } from "../protection/ask-secret.js";
import { leaveTask, Task } from "../protection/task.js";
import { KeyFileChoice } from "../rescue/key-file-choice.js";
import { NameField } from "./name-field.js";
import { handOver } from "./touch.js";

const useTexts = texts({
  en: {
    title: "Add a passkey",
    secretFirst: "First type your secret. You will need it when the passkey is gone.",
    fileFirst: "First choose your key file. You will need it when the passkey is gone.",
    never: "Your sign-in opens your vault, so a passkey would add nothing.",
    next: "Continue",
    custodians: {
      enough: "Whoever has the passkey and your sign-in opens your vault. They need no custodians and no secret.",
      keep: "Keep your secret. It gets you in when the passkey is gone.",
    },
    own: {
      enough: "Whoever has the passkey and your sign-in opens your vault. They need no key file.",
      keep: "Keep your key file. It gets you in when the passkey is gone.",
    },
    noRevoking: "Removing a passkey takes back no copy of your key. Only “My device was stolen” does that.",
    twice: "Your device asks you twice.",
    add: "Create the passkey",
    added: "Your passkey is ready",
  },
  de: {
    title: "Passkey hinzufügen",
    secretFirst: "Geben Sie zuerst Ihr Geheimnis ein. Sie brauchen es, wenn der Passkey weg ist.",
    fileFirst: "Wählen Sie zuerst Ihre Schlüsseldatei. Sie brauchen sie, wenn der Passkey weg ist.",
    never: "Ihre Anmeldung öffnet Ihren Tresor. Ein Passkey brächte also nichts.",
    next: "Weiter",
    custodians: {
      enough: "Wer den Passkey und Ihre Anmeldung hat, öffnet Ihren Tresor. Dazu braucht es weder Verwahrer noch Geheimnis.",
      keep: "Behalten Sie Ihr Geheimnis. Damit kommen Sie hinein, wenn der Passkey weg ist.",
    },
    own: {
      enough: "Wer den Passkey und Ihre Anmeldung hat, öffnet Ihren Tresor. Dazu braucht es keine Schlüsseldatei.",
      keep: "Behalten Sie Ihre Schlüsseldatei. Damit kommen Sie hinein, wenn der Passkey weg ist.",
    },
    noRevoking: "Das Entfernen eines Passkeys holt keine Kopie Ihres Schlüssels zurück. Das tut nur „Mein Gerät wurde gestohlen“.",
    twice: "Ihr Gerät fragt Sie zweimal.",
    add: "Passkey erstellen",
    added: "Ihr Passkey ist bereit",
  },
});

export function AddPasskey(): ReactNode {
  const t = useTexts();
  const state = useOnce(() => Promise.all([engine().passkeys.adding(), engine().passkeys.list()]));
  return (
    <Task title={t.title}>
      <Loaded query={state}>
        {([adding, present]) => {
          switch (adding) {
            case "now":
              return <Naming present={present} />;
            case "afterSecret":
              return (
                <>
                  <p>{t.secretFirst}</p>
                  <AskSecret label={t.next} onSecret={(secret) => engine().key.confirm(secret).then(state.retry)} />
                </>
              );
            case "afterKeyFile":
              return (
                <>
                  <p>{t.fileFirst}</p>
                  <KeyFileChoice onFile={(file) => engine().passkeys.confirmFile(file).then(state.retry)} />
                </>
              );
            case "never":
              return <p>{t.never}</p>;
          }
        }}
      </Loaded>
    </Task>
  );
}

function Naming({ present }: { present: readonly Passkey[] }): ReactNode {
  const t = useTexts();
  const { settings, user } = useSite();
  const { enough, keep } = useTopic("level") === "own" ? t.own : t.custodians;
  const [name, setName] = useState("");
  const { run, isRunning, problem } = useAction();

  async function add(): Promise<void> {
    const touch = await createPasskey({ appName: settings.name, userName: user?.name ?? settings.name, exclude: present });
    try {
      await engine().passkeys.add(handOver(touch), name.trim());
    } catch (thrown) {
      if (!problemOf(thrown).mayHaveChanged) {
        void forgetPasskey(touch.credential);
      }
      throw thrown;
    }
    toast(t.added);
    leaveTask();
  }
  return (
    <Form onSubmit={() => name.trim() && run(add)}>
      <Points
        points={[
          [LockKeyholeOpen, enough],
          [LifeBuoy, keep],
          [ShieldAlert, t.noRevoking],
          [Fingerprint, t.twice],
        ]}
      />
      <NameField value={name} onChange={setName} />
      <ProblemNotice problem={problem} />
      <Button type="submit" look="primary" isDisabled={!name.trim()} isPending={isRunning}>
        {t.add}
      </Button>
    </Form>
  );
}
