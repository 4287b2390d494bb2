/** People forget a secret that they never type. These screens ask for it, and replace a forgotten one. */
import { touchPasskey } from "@custodian/client/passkey";
import type { ReactNode } from "react";
import { engine } from "../../page/engine.js";
import { texts } from "../../page/language.js";
import { useAction, useOnce } from "../../page/work.js";
import { LinkButton } from "../../ui/button.js";
import { Loaded } from "../../ui/problem-notice.js";
import { toast } from "../../ui/toast.js";
import { NewSecret } from "../entrance/new-secret.js";
import { AskSecret } from "../protection/ask-secret.js";
import { EarlierStarts } from "../protection/earlier-starts.js";
import { leaveTask, Task } from "../protection/task.js";
import { FreshStart } from "../rescue/fresh-start.js";
import { handOver } from "./touch.js";

const useTexts = texts({
  en: {
    practise: "Practise your secret",
    practiseWhy: "You will need it when your passkey is gone.",
    check: "Check my secret",
    right: "That is your secret",
    forgot: "I forgot my secret",
    choose: "Choose a new secret",
    chooseWhy: "Your key and your things stay as they are. At the end, your device asks for your passkey.",
    formerStays: "The former secret is not cancelled. If somebody else may know it, use “My device was stolen” afterwards.",
    keep: "Keep my key",
    kept: "Your new secret is stored",
    noPasskey: "This needs a passkey, and you have none. Lock, and press “I can't get in”.",
  },
  de: {
    practise: "Geheimnis üben",
    practiseWhy: "Sie brauchen es, wenn Ihr Passkey weg ist.",
    check: "Geheimnis prüfen",
    right: "Das ist Ihr Geheimnis",
    forgot: "Ich habe mein Geheimnis vergessen",
    choose: "Wählen Sie ein neues Geheimnis",
    chooseWhy: "Ihr Schlüssel und Ihre Ablage bleiben, wie sie sind. Am Ende fragt Ihr Gerät nach Ihrem Passkey.",
    formerStays: "Das frühere Geheimnis wird nicht ungültig. Könnte es jemand kennen, wählen Sie danach „Mein Gerät wurde gestohlen“.",
    keep: "Schlüssel verwahren",
    kept: "Ihr neues Geheimnis ist gespeichert",
    noPasskey: "Dazu braucht es einen Passkey, und Sie haben keinen. Sperren Sie, und wählen Sie „Ich komme nicht hinein“.",
  },
});

export function PractiseSecret(): ReactNode {
  const t = useTexts();
  async function check(secret: string): Promise<void> {
    await engine().key.confirm(secret);
    toast(t.right);
    leaveTask();
  }
  return (
    <Task title={t.practise} lead={t.practiseWhy}>
      <AskSecret label={t.check} onSecret={check} />
      <LinkButton look="quiet" href="#/protection/forgot">
        {t.forgot}
      </LinkButton>
    </Task>
  );
}

export function ForgotSecret(): ReactNode {
  const t = useTexts();
  const passkeys = useOnce(() => engine().passkeys.list());
  const action = useAction();

  async function startOver(secret: string, number: number): Promise<void> {
    await engine().practice.startOver(handOver(await touchPasskey(passkeys.data ?? [])), secret, number);
    toast(t.kept);
    leaveTask();
  }
  return (
    <Task title={t.choose} lead={t.chooseWhy}>
      <Loaded query={passkeys}>
        {({ length }) =>
          length === 0 ? (
            <p>{t.noPasskey}</p>
          ) : (
            <>
              <p>{t.formerStays}</p>
              <FreshStart>
                {(number) => (
                  <NewSecret label={t.keep} action={action} onChosen={(secret) => action.run(() => startOver(secret, number))} />
                )}
              </FreshStart>
              {!action.isRunning && <EarlierStarts />}
            </>
          )
        }
      </Loaded>
    </Task>
  );
}
