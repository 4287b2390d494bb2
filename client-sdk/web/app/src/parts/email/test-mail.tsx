import { Send } from "lucide-react";
import { type ReactNode, useState } from "react";
import type { TestMailView } from "../../engine/protection/email-view.js";
import { engine } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useAction } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { Failures, useServerNames } from "./servers.js";

/** A mail provider can drop a server's mails without telling it. So only the person can check that warnings arrive. */
export function TestMail(): ReactNode {
  const t = useTexts().email.test;
  const { run, isRunning, problem } = useAction();
  const [view, setView] = useState<TestMailView>();
  async function send(): Promise<void> {
    setView(undefined);
    setView(await engine().emailAlerts.sendTestMail());
  }
  return (
    <>
      <p className="muted small">{t.why}</p>
      <div className="actions">
        <Button icon={Send} isPending={isRunning} onPress={() => run(send)}>
          {t.send}
        </Button>
      </div>
      <ProblemNotice problem={view?.isLoginEnded ? { kind: "login.ended", detail: "" } : problem} />
      {view && <Outcome view={view} />}
    </>
  );
}

function Outcome({ view: { sending, delayed, failed } }: { view: TestMailView }): ReactNode {
  const t = useTexts().email.test;
  const namesOf = useServerNames();
  return (
    <Notice isLive title={t.coming(sending.length)}>
      {sending.length > 0 && <p>{t.look(namesOf(sending))}</p>}
      {delayed.length > 0 && <p>{t.delayed(namesOf(delayed))}</p>}
      <Failures servers={failed} />
    </Notice>
  );
}
