import type { ReactNode } from "react";
import type { Problem, ProblemKind } from "../bridge/problem.js";
import { useCause } from "../page/causes.js";
import { useFormats } from "../page/formats.js";
import { useTexts } from "../page/language.js";
import { FOR_OTHER_TAB } from "../page/login.js";
import { useNeedsNewLogin, useSite } from "../page/site.js";
import type { Query } from "../page/work.js";
import { Button, LinkButton } from "./button.js";
import { Notice } from "./notice.js";
import { Waiting } from "./progress.js";

/** Only the operator can fix these. */
const FOR_SUPPORT: readonly ProblemKind[] = [
  "unexpected",
  "notLoaded",
  "serviceFails",
  "abandonedKeyFile",
  "login.misconfigured",
  "custody.severalKeys",
  "custody.unreadable",
  "custody.outdatedSet",
  "vault.refused",
  "vault.suspended",
  "vault.untrustworthy",
  "vault.lacksChanges",
];

interface ProblemNoticeProps {
  readonly problem: Problem | undefined;
  /** One more sentence, which only this screen can say. */
  readonly note?: string | false;
  readonly onRetry?: () => void;
}

/** Says what went wrong, and what to do next. It draws nothing without a problem. */
export function ProblemNotice({ problem: given, note, onRetry }: ProblemNoticeProps): ReactNode {
  const t = useTexts().problemNotice;
  const words = useTexts().problems;
  const { help } = useSite().settings;
  const { roughDuration } = useFormats();
  const problem = useCause(given);
  if (!problem) {
    return null;
  }
  const [title, nextStep] = words[problem.kind];
  const { clockAheadMs } = problem;
  const needsSupport = problem.isServersFault ?? FOR_SUPPORT.includes(problem.kind);
  const actions = [
    problem.kind === "login.ended" && <SignInAgain key="login" />,
    (problem.kind === "newVersion" || problem.kind === "custody.outdatedSet") && (
      <Button key="reload" onPress={() => location.reload()}>
        {t.reload}
      </Button>
    ),
    onRetry && (
      <Button key="retry" onPress={onRetry}>
        {t.retry}
      </Button>
    ),
    needsSupport && help && (
      <LinkButton key="help" href={help} target="_blank" rel="noreferrer">
        {t.help}
      </LinkButton>
    ),
  ].filter(Boolean);
  return (
    <Notice tone="danger" title={title} actions={actions.length > 0 && actions}>
      <p>
        {clockAheadMs !== undefined && `${(clockAheadMs > 0 ? t.clockAhead : t.clockBehind)(roughDuration(Math.abs(clockAheadMs)))} `}
        {problem.isServersFault ? t.serversFault : nextStep} {problem.mayHaveChanged && t.mayHaveChanged} {note}
      </p>
      {needsSupport && (
        <details>
          <summary>{t.details}</summary>
          <p className="code small" lang="en">
            {problem.detail}
          </p>
        </details>
      )}
    </Notice>
  );
}

/** It signs in in another tab. So this one keeps its keys, and what the person has typed. */
function SignInAgain(): ReactNode {
  return (
    <LinkButton href={FOR_OTHER_TAB} target="_blank">
      {useTexts().problemNotice.signIn}
    </LinkButton>
  );
}

/** Put this before a form that asks for the secret. It appears if the custodians would no longer take the login. */
export function OldLoginNotice(): ReactNode {
  const [title, nextStep] = useTexts().problems["login.ended"];
  return (
    useNeedsNewLogin() && (
      <Notice tone="warning" title={title} actions={<SignInAgain />}>
        {nextStep}
      </Notice>
    )
  );
}

/** A device that is offline gets no button, because the query reads again by itself. */
export function QueryProblem({ query: { problem, retry } }: { query: Query<unknown> }): ReactNode {
  const t = useTexts().problemNotice;
  return problem?.kind === "offline" ? <Waiting label={t.waitsForNetwork} /> : <ProblemNotice problem={problem} onRetry={retry} />;
}

/** Draws a query: its data, its problem, or that it is on its way. */
export function Loaded<T>({ query, children }: { query: Query<T>; children: (data: T) => ReactNode }): ReactNode {
  return (
    <>
      <QueryProblem query={query} />
      {query.data === undefined ? !query.problem && <Waiting /> : children(query.data)}
    </>
  );
}
