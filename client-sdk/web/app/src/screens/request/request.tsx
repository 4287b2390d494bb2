import { MailQuestionMark, MailX } from "lucide-react";
import { type ReactNode, useState } from "react";
import type { Problem, ProblemKind } from "../../bridge/problem.js";
import { engine } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useFragment } from "../../page/route.js";
import { useOnce, useQuery } from "../../page/work.js";
import { LinkButton } from "../../ui/button.js";
import { Gate } from "../../ui/gate.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { Waiting } from "../../ui/progress.js";
import { Answered } from "./answered.js";
import { Consent } from "./consent.js";
import "./request.css";

/** With these, the same link would fail again. */
const FINAL: readonly ProblemKind[] = [
  "vault.linkDamaged",
  "vault.requestExpired",
  "vault.otherVault",
  "vault.localRequest",
  "vault.domainMismatch",
  "vault.requestRefused",
];

/** The vault says whether the link is answered. So a reload, another tab and a lost reply all lead to the code. */
export function Request(): ReactNode {
  const link = useFragment();
  const answers = useQuery(() => engine().requests.findAnswers(link));
  /** The codes of the answers that the person has seen, and wants to give once more. */
  const [passed, setPassed] = useState<readonly string[]>([]);
  const [justGiven, setJustGiven] = useState<string>();
  if (!answers.data) {
    return <Unopened problem={answers.problem} onRetry={answers.retry} />;
  }
  const answer = answers.data.find(({ code }) => !passed.includes(code));
  const codes = answers.data.map(({ code }) => code);
  return answer ? (
    <Answered answer={answer} isNew={answer.code === justGiven} onAgain={() => setPassed(codes)} />
  ) : (
    <Unanswered link={link} onAnswered={setJustGiven} />
  );
}

function Unanswered({ link, onAnswered }: { link: string; onAnswered: (code: string) => void }): ReactNode {
  const { data, problem, retry } = useOnce(() => engine().requests.open(link));
  return data && !problem ? (
    <Consent {...data} onAnswered={onAnswered} onOutdated={retry} />
  ) : (
    <Unopened problem={problem} onRetry={retry} />
  );
}

/** It names no sender, because nothing has confirmed one. */
function Unopened({ problem, onRetry }: { problem: Problem | undefined; onRetry: () => void }): ReactNode {
  const t = useTexts().request;
  return problem ? (
    <Gate icon={MailX} tone="danger" title={t.refused} lead={t.nothingShared}>
      <ProblemNotice problem={problem} onRetry={FINAL.includes(problem.kind) ? undefined : onRetry} />
      <LinkButton href="#/things">{t.toItems}</LinkButton>
    </Gate>
  ) : (
    <Gate icon={MailQuestionMark} title={t.title}>
      <Waiting label={t.checking} />
    </Gate>
  );
}
