import { touchPasskey } from "@custodian/client/passkey";
import { type ReactNode, useSyncExternalStore } from "react";
import type { Passkey } from "../../engine/passkeys/rules.js";
import { engine } from "../../page/engine.js";
import { texts } from "../../page/language.js";
import { useRoute } from "../../page/route.js";
import { useAction, useOnce } from "../../page/work.js";
import { Button, LinkButton } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { toast } from "../../ui/toast.js";
import { handOver, otherOutput } from "./touch.js";

const useTexts = texts({
  en: {
    due: "Do you still know your secret?",
    dueWhy: "You will need it when your passkey is gone. Type it now and then, so that you remember it.",
    practise: "Type it now",
    later: "Ask me in a week",
    lost: "Your secret no longer works",
    lostWhy:
      "Unless you have started over before, only your passkey gets you in. If you made no wrong attempts, also change the password of your sign-in.",
    choose: "Choose a new secret",
    second: (name: ReactNode) => <>Make {name} work here too</>,
    secondWhy: "Use the passkey once more, in the same way as before.",
    setUp: "Use the passkey",
    no: "No, thanks",
    ready: "Your passkey works here now",
  },
  de: {
    due: "Wissen Sie Ihr Geheimnis noch?",
    dueWhy: "Sie brauchen es, wenn Ihr Passkey weg ist. Geben Sie es ab und zu ein, damit Sie es behalten.",
    practise: "Jetzt eingeben",
    later: "In einer Woche fragen",
    lost: "Ihr Geheimnis gilt nicht mehr",
    lostWhy:
      "Falls Sie nicht schon neu begonnen haben, kommen Sie nur mit Ihrem Passkey hinein. Waren die Fehlversuche nicht Ihre, ändern Sie auch das Passwort Ihrer Anmeldung.",
    choose: "Neues Geheimnis wählen",
    second: (name: ReactNode) => <>{name} auch hier einrichten</>,
    secondWhy: "Verwenden Sie den Passkey noch einmal, auf demselben Weg wie vorhin.",
    setUp: "Passkey verwenden",
    no: "Nein, danke",
    ready: "Ihr Passkey funktioniert jetzt auch hier",
  },
});

export function PasskeyBanners(): ReactNode {
  const credential = useSyncExternalStore(otherOutput.subscribe, otherOutput.get);
  const [place, task] = useRoute();
  return (
    <>
      {/* A task may ask for the secret, so the banner looks again after each one. */}
      {(place !== "protection" || !task) && <SecretStanding />}
      {credential && <SecondSlot credential={credential} />}
    </>
  );
}

/** It says nothing while the custodians are away, because the person could do nothing. */
function SecretStanding(): ReactNode {
  const t = useTexts();
  const { data: standing, retry } = useOnce(() => engine().practice.standing(Date.now()));
  const { run } = useAction();
  if (standing === "lost") {
    return (
      <Notice tone="danger" title={t.lost} actions={<LinkButton href="#/protection/forgot">{t.choose}</LinkButton>}>
        {t.lostWhy}
      </Notice>
    );
  }
  const actions = (
    <>
      <LinkButton href="#/protection/practise">{t.practise}</LinkButton>
      <Button onPress={() => run(() => engine().practice.putOff(Date.now()).then(retry))}>{t.later}</Button>
    </>
  );
  return (
    standing === "due" && (
      <Notice title={t.due} actions={actions}>
        {t.dueWhy}
      </Notice>
    )
  );
}

/** The offer takes the passkey from the verified list. So the vault cannot get the key sealed for a passkey that it has named itself. */
function SecondSlot({ credential }: { credential: string }): ReactNode {
  const t = useTexts();
  const [mayAdd, present] = useOnce(() => Promise.all([engine().passkeys.mayChange(), engine().passkeys.list()])).data ?? [];
  const passkey = present?.find((one) => one.credential === credential);
  const { run, isRunning, problem } = useAction();

  async function add(known: Passkey): Promise<void> {
    await engine().passkeys.add(handOver(await touchPasskey([known])), known.name);
    otherOutput.set(undefined);
    toast(t.ready);
  }
  if (!passkey || !mayAdd) {
    return null;
  }
  const actions = (
    <>
      <Button isPending={isRunning} onPress={() => run(() => add(passkey))}>
        {t.setUp}
      </Button>
      <Button onPress={() => otherOutput.set(undefined)}>{t.no}</Button>
    </>
  );
  return (
    <>
      <Notice title={t.second(<bdi>{passkey.name}</bdi>)} actions={actions}>
        {t.secondWhy}
      </Notice>
      <ProblemNotice problem={problem} />
    </>
  );
}
