import { CircleCheck, EyeOff, Handshake, LifeBuoy, LogIn } from "lucide-react";
import { type ReactNode, useEffect, useEffectEvent } from "react";
import type { Problem } from "../../engine/problem.js";
import { texts } from "../../page/language.js";
import { useSite } from "../../page/site.js";
import { useAction } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { Gate, Points } from "../../ui/gate.js";
import { Notice } from "../../ui/notice.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { RequestWaits } from "./request-waits.js";

const useTexts = texts({
  en: {
    vault: "Your documents, safe even if you lose your phone",
    key: "Your key, safe even if you lose your phone",
    private: "Everything is encrypted on your device. The servers cannot read it.",
    back: "On a new device, your sign-in and your secret bring it all back.",
    choose: "Everything is encrypted on your device. You choose who keeps the key.",
    kept: (name: string) => `Everything is encrypted on your device. ${name} keeps the key, and can open your vault.`,
    backAnyhow: "On a new device, you get it all back.",
    consent: "You decide who sees what, and for how long.",
    signIn: "Sign in",
    firstTime: "New here? The same button gets you started.",
    signedOut: (host: string) => `You are signed out here. On a shared computer, also sign out at ${host}.`,
    again: "Sign in again",
    ended: "For your safety, a sign-in lasts only a short time.",
    renewed: "You are signed in again",
    close: "Close this tab, and go on where you were.",
  },
  de: {
    vault: "Ihre Dokumente sind sicher, auch wenn Ihr Handy weg ist",
    key: "Ihr Schlüssel ist sicher, auch wenn Ihr Handy weg ist",
    private: "Alles wird auf Ihrem Gerät verschlüsselt. Die Server können es nicht lesen.",
    back: "Auf einem neuen Gerät bringen Anmeldung und Geheimnis alles zurück.",
    choose: "Alles wird auf Ihrem Gerät verschlüsselt. Sie wählen, wer den Schlüssel hütet.",
    kept: (name: string) => `Alles wird auf Ihrem Gerät verschlüsselt. ${name} hütet den Schlüssel und kann Ihren Tresor öffnen.`,
    backAnyhow: "Auf einem neuen Gerät bekommen Sie alles zurück.",
    consent: "Sie bestimmen, wer was sieht und wie lange.",
    signIn: "Anmelden",
    firstTime: "Neu hier? Mit demselben Knopf geht es los.",
    signedOut: (host: string) => `Hier sind Sie abgemeldet. Melden Sie sich an einem fremden Computer auch bei ${host} ab.`,
    again: "Erneut anmelden",
    ended: "Zu Ihrer Sicherheit gilt eine Anmeldung nur kurze Zeit.",
    renewed: "Sie sind wieder angemeldet",
    close: "Schließen Sie diesen Tab und machen Sie dort weiter, wo Sie waren.",
  },
});

/** @param refusal Why the last login failed. */
export function SignIn({ refusal }: { refusal?: Problem }): ReactNode {
  const t = useTexts();
  const { settings, login, user } = useSite();
  const { run, isRunning, problem } = useAction();
  const { levels } = settings;
  const holding = !levels.includes("service") ? t.private : levels.length > 1 ? t.choose : t.kept(settings.name);
  const back = levels.every((level) => level === "custodians") ? t.back : t.backAnyhow;
  const points = [[EyeOff, holding] as const, [LifeBuoy, back] as const, ...(settings.vault ? [[Handshake, t.consent] as const] : [])];
  return (
    <Gate {...(user ? { icon: LogIn, title: t.again, lead: t.ended } : { title: settings.vault ? t.vault : t.key })}>
      {!user && <Points points={points} />}
      {!user && login.isSignedOut && <Notice>{t.signedOut(new URL(String(settings.login.issuer)).host)}</Notice>}
      <RequestWaits />
      <ProblemNotice problem={problem ?? refusal} />
      <Button look="primary" isPending={isRunning} onPress={() => run(() => login.begin())}>
        {t.signIn}
      </Button>
      {!user && <p className="muted small centred">{t.firstTime}</p>}
    </Gate>
  );
}

/** This tab only renews the login of another one. */
export function SignInForOtherTab({ isAnswered, refusal }: { isAnswered: boolean; refusal: Problem | undefined }): ReactNode {
  const t = useTexts();
  const { login } = useSite();
  const { run, isRunning, problem } = useAction();
  const isDone = isAnswered && !refusal;
  const begin = (): void => run(() => login.begin());
  const goOn = useEffectEvent(() => (isDone ? close() : !isAnswered && begin()));
  useEffect(() => void goOn(), []);
  return isDone ? (
    <Gate icon={CircleCheck} tone="good" title={t.renewed} lead={t.close} />
  ) : (
    <Gate icon={LogIn} title={t.again} lead={t.ended}>
      <ProblemNotice problem={problem ?? refusal} />
      <Button look="primary" isPending={isRunning} onPress={begin}>
        {t.signIn}
      </Button>
    </Gate>
  );
}
