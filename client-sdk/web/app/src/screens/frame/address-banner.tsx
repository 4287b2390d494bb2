import type { ReactNode } from "react";
import { engine } from "../../page/engine.js";
import { useFormats } from "../../page/formats.js";
import { useLanguage, useTexts } from "../../page/language.js";
import { go, useRoute } from "../../page/route.js";
import { useAction, useOnce } from "../../page/work.js";
import { Button, LinkButton } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";
import { ProblemNotice } from "../../ui/problem-notice.js";

/** Asks whether new custodians shall get the person's addresses. A task under Protection may change the answer, so it asks after each. */
export function AddressBanner(): ReactNode {
  const [place, task] = useRoute();
  return !(place === "protection" && task) && <Question />;
}

function Question(): ReactNode {
  const t = useTexts().addressBanner;
  const [{ list }, language] = [useFormats(), useLanguage()];
  const { data: question, retry } = useOnce(() => engine().emailAlerts.toConfirm());
  const { run, isRunning, problem } = useAction();
  if (!question) {
    return undefined;
  }
  const { addresses, nodes } = question;

  async function confirm(): Promise<void> {
    const { servers } = await engine().emailAlerts.change({ add: addresses, language });
    if (servers.some(({ state }) => state === "noAddress")) {
      go("/protection/email");
    }
  }
  const actions = (
    <>
      {addresses.length > 0 && (
        <Button isPending={isRunning} onPress={() => run(() => confirm().then(retry))}>
          {t.confirm}
        </Button>
      )}
      <LinkButton href="#/protection/email">{t.see}</LinkButton>
      <Button onPress={() => run(() => engine().emailAlerts.decline().then(retry))}>{t.decline}</Button>
    </>
  );
  return (
    <>
      <Notice tone="warning" title={t.title} actions={actions}>
        {t.lacking(list(nodes))} {addresses.length > 0 && t.question(list(addresses))}
      </Notice>
      <ProblemNotice problem={problem} />
    </>
  );
}
