import { CircleCheck, EyeOff, Handshake, LogIn, ScrollText, ShieldCheck } from "lucide-react";
import { type ReactNode, useEffect, useEffectEvent } from "react";
import type { Problem } from "../../bridge/problem.js";
import { useTexts } from "../../page/language.js";
import { SHEET_ROUTE } from "../../page/sheet-route.js";
import { useSite } from "../../page/site.js";
import { useAction } from "../../page/work.js";
import { Button, LinkButton } from "../../ui/button.js";
import { Gate, Points } from "../../ui/gate.js";
import { Notice } from "../../ui/notice.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { RequestWaits } from "./request-waits.js";

/** @param refusal Why the last login failed. */
export function SignIn({ refusal }: { refusal?: Problem }): ReactNode {
  const t = useTexts().signIn;
  const { settings, login, user } = useSite();
  const { run, isRunning, problem } = useAction();
  const { levels } = settings;
  const holding = !levels.includes("service") ? t.private : levels.length > 1 ? t.encrypted : t.kept(settings.name);
  const points = [[EyeOff, holding] as const, ...(settings.vault ? [[Handshake, t.consent] as const] : [])];
  return (
    <Gate
      {...(user
        ? { icon: LogIn, title: t.again, lead: login.isEndedByOther.get() ? t.byOther : t.ended }
        : { icon: ShieldCheck, title: settings.vault ? t.vault : t.key })}
    >
      {!user && <Points points={points} />}
      {!user && login.isSignedOut && <Notice>{t.signedOut(new URL(String(settings.login.issuer)).host)}</Notice>}
      <RequestWaits />
      <ProblemNotice problem={problem ?? refusal} />
      <Button look="primary" isPending={isRunning} onPress={() => run(() => login.begin())}>
        {t.signIn}
      </Button>
      {!user && <p className="muted small centred">{t.firstTime}</p>}
      {settings.custodians && (
        <LinkButton icon={ScrollText} href={SHEET_ROUTE}>
          {t.sheet}
        </LinkButton>
      )}
    </Gate>
  );
}

/** This tab only renews the login of another one. */
export function SignInForOtherTab({ isAnswered, refusal }: { isAnswered: boolean; refusal: Problem | undefined }): ReactNode {
  const t = useTexts().signIn;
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
