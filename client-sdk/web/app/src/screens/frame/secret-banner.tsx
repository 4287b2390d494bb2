import type { ReactNode } from "react";
import { engine, useTopic } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useAction, useReading } from "../../page/work.js";
import { NewCustodians } from "../../parts/secret/custodian-banners.js";
import { FewAttempts } from "../../parts/secret/few-attempts.js";
import { Button, LinkButton } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";
import { ProblemNotice } from "../../ui/problem-notice.js";

const OUTDATED = { kind: "custody.outdatedSet", detail: "the key is with a custodian that settings.json lacks" } as const;

/** The one thing to do about the secret. It says nothing while the custodians are away, because the person could do nothing. */
export function SecretBanner(): ReactNode {
  const t = useTexts().secretBanner;
  const { data: standing = "fine", retry } = useReading(() => engine().practice.standing(Date.now()), "", useTopic("keyChanges"));
  const { run } = useAction();
  switch (standing) {
    case "fine":
      return null;
    case "outdatedSet":
      return <ProblemNotice problem={OUTDATED} />;
    case "lost":
    case "closed":
      return (
        <Notice tone="danger" title={t.lost} actions={<LinkButton href="#/protection/forgot">{t.choose}</LinkButton>}>
          {standing === "lost" ? t.lostWhy : t.closedWhy}
        </Notice>
      );
    case "renewalDue":
      return (
        <Notice tone="warning" title={t.renew} actions={<LinkButton href="#/protection/renew">{t.practise}</LinkButton>}>
          {t.renewWhy} <NewCustodians />
        </Notice>
      );
    case "renewalUnchecked":
      return (
        <Notice tone="danger" title={t.check} actions={<LinkButton href="#/protection/practise">{t.practise}</LinkButton>}>
          {t.checkWhy}
        </Notice>
      );
    case "fewAttempts":
      return <FewAttempts />;
    case "due": {
      const actions = (
        <>
          <LinkButton href="#/protection/practise">{t.practise}</LinkButton>
          <Button onPress={() => run(() => engine().practice.putOff(Date.now()).then(retry))}>{t.later}</Button>
        </>
      );
      return (
        <Notice title={t.due} actions={actions}>
          {t.dueWhy}
        </Notice>
      );
    }
  }
}
