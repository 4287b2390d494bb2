import { makePasskey, type PasskeyInput } from "@custodian/client/passkey";
import { Fingerprint, LifeBuoy, LockKeyholeOpen, ShieldAlert } from "lucide-react";
import { type ReactNode, useRef, useState } from "react";
import { withDomainPrefix } from "../../../bridge/passkey-domains.js";
import { problemOf } from "../../../bridge/problem.js";
import type { Passkey } from "../../../engine/passkeys/rules.js";
import { engine, useTopic } from "../../../page/engine.js";
import { useFormats } from "../../../page/formats.js";
import { useTexts } from "../../../page/language.js";
import { go } from "../../../page/route.js";
import { useSite } from "../../../page/site.js";
import { useAction, useOnce } from "../../../page/work.js";
import { askPasskey, discardPasskey } from "../../../parts/passkeys/touch.js";
import { Task } from "../../../parts/tasks/task.js";
import { Button } from "../../../ui/button.js";
import { Form } from "../../../ui/fields.js";
import { Points } from "../../../ui/gate.js";
import { Loaded, ProblemNotice } from "../../../ui/problem-notice.js";
import { toast } from "../../../ui/toast.js";
import { NameField } from "./name-field.js";
import { ProveKey } from "./prove-key.js";

/** It always asks first. A passkey can choose a new secret, so an open tab alone must not be enough to add one. */
export function AddPasskey(): ReactNode {
  const t = useTexts().addPasskey;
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
        <ProveKey onShown={() => setIsShown(true)} />
      )}
    </Task>
  );
}

function Naming({ present }: { present: readonly Passkey[] }): ReactNode {
  const t = useTexts().addPasskey;
  const { settings, user } = useSite();
  const { enough, keep } = useTopic("level") === "own" ? t.own : t.custodians;
  const { date } = useFormats();
  const [name, setName] = useState("");
  const [made, setMade] = useState<PasskeyInput>();
  const mayBeStored = useRef(false);
  const { run, isRunning, problem } = useAction();

  async function add(): Promise<void> {
    // After a theft, the person must tell former passkeys from this one in their password manager.
    const userName = `${user?.name ?? settings.name}, ${name.trim()}, ${date(new Date())}`;
    const rpId = settings.packaged?.passkey_domain;
    const input = made ?? withDomainPrefix(await makePasskey({ appName: settings.name, userName, exclude: present, rpId }), settings);
    try {
      await engine().passkeys.add(await askPasskey([input], settings), name.trim());
    } catch (thrown) {
      // A browser may want a fresh press for the second prompt. The next try then makes no further passkey.
      const { kind, mayHaveChanged } = problemOf(thrown);
      mayBeStored.current ||= mayHaveChanged === true;
      const isKept = kind === "passkey.notGiven" || mayBeStored.current;
      setMade(isKept ? input : undefined);
      if (!isKept) {
        discardPasskey(input, settings);
      }
      throw thrown;
    }
    toast(t.added);
    go("/protection/passkeys", { replace: true });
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
