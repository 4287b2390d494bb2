import { forgetPasskey, makePasskey, type PasskeyInput, touchPasskey } from "@custodian/client/passkey";
import { Fingerprint, LifeBuoy, LockKeyholeOpen, ShieldAlert } from "lucide-react";
import { type ReactNode, useState } from "react";
import type { Passkey } from "../../engine/passkeys/rules.js";
import { problemOf } from "../../engine/problem.js";
import { engine, useTopic } from "../../page/engine.js";
import { useFormats } from "../../page/formats.js";
import { texts } from "../../page/language.js";
import { useSite } from "../../page/site.js";
import { useAction, useOnce } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { Form } from "../../ui/fields.js";
import { Points } from "../../ui/gate.js";
import { Loaded, ProblemNotice } from "../../ui/problem-notice.js";
import { toast } from "../../ui/toast.js";
import { leaveTask, Task } from "../protection/task.js";
import { NameField } from "./name-field.js";
import { ShowHolder } from "./show-holder.js";
import { handOver } from "./touch.js";

const useTexts = texts({
  en: {
    title: "Add a passkey",
    never: "Your sign-in opens your vault, so a passkey would add nothing.",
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
    again: "Use the new passkey",
    added: "Your passkey is ready",
  },
  de: {
    title: "Passkey hinzufügen",
    never: "Ihre Anmeldung öffnet Ihren Tresor. Ein Passkey brächte also nichts.",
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
    again: "Den neuen Passkey verwenden",
    added: "Ihr Passkey ist bereit",
  },
});

/** It always asks first. A passkey can choose a new secret, so an open tab alone must not be enough to add one. */
export function AddPasskey(): ReactNode {
  const t = useTexts();
  const level = useTopic("level");
  const present = useOnce(() => engine().passkeys.list());
  const [isShown, setIsShown] = useState(false);
  return (
    <Task title={t.title}>
      {level === "service" ? (
        <p>{t.never}</p>
      ) : isShown ? (
        <Loaded query={present}>{(all) => <Naming present={all} />}</Loaded>
      ) : (
        <ShowHolder onShown={() => setIsShown(true)} />
      )}
    </Task>
  );
}

function Naming({ present }: { present: readonly Passkey[] }): ReactNode {
  const t = useTexts();
  const { settings, user } = useSite();
  const { enough, keep } = useTopic("level") === "own" ? t.own : t.custodians;
  const { date } = useFormats();
  const [name, setName] = useState("");
  const [made, setMade] = useState<PasskeyInput>();
  const { run, isRunning, problem } = useAction();

  async function add(): Promise<void> {
    // After a theft, the person must tell former passkeys from this one in their password manager.
    const userName = `${user?.name ?? settings.name}, ${name.trim()}, ${date(new Date())}`;
    const input = made ?? (await makePasskey({ appName: settings.name, userName, exclude: present }));
    try {
      await engine().passkeys.add(handOver(await touchPasskey([input])), name.trim());
    } catch (thrown) {
      // A browser may want a fresh press for the second prompt. The next try then makes no further passkey.
      const { kind, mayHaveChanged } = problemOf(thrown);
      const isKept = kind === "passkey.notGiven" || mayHaveChanged;
      setMade(isKept ? input : undefined);
      if (!isKept) {
        void forgetPasskey(input.credential);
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
        {made ? t.again : t.add}
      </Button>
    </Form>
  );
}
