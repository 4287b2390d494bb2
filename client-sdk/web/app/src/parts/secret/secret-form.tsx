import { type ReactNode, useEffect, useId, useState } from "react";
import type { Problem } from "../../bridge/problem.js";
import type { LockedStage } from "../../bridge/stage.js";
import { useFormats } from "../../page/formats.js";
import { useLockWhile } from "../../page/guards.js";
import { useTexts } from "../../page/language.js";
import type { Action } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { Form, NameOfSecret, SecretField } from "../../ui/fields.js";
import { Notice } from "../../ui/notice.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { CustodyProgress } from "../../ui/progress.js";

interface SecretFormProps {
  readonly attempts: Pick<LockedStage, "attemptsLeft" | "attemptsLater" | "maxAttempts" | "waitUntil">;
  /** The words on the button. */
  readonly label: string;
  readonly isDangerous?: boolean;
  /** Its progress and its problem are shown. */
  readonly action: Action;
  readonly onSubmit: (secret: string) => void;
  /** The person begins to type. Another device may have used attempts since the form appeared. */
  readonly onTyping?: () => void;
}

/** Asks for the present secret. It shows the attempts and the wait before the person types. */
export function SecretForm({ attempts, label, isDangerous, action, onSubmit, onTyping }: SecretFormProps): ReactNode {
  const t = useTexts().secretForm;
  const { maxAttempts, waitUntil } = attempts;
  const attemptsLeft = attempts.attemptsLeft + attempts.attemptsLater;
  const isOneADay = attempts.attemptsLeft === 1 && attempts.attemptsLater > 0;
  const [secret, setSecret] = useState("");
  const waitMs = useTimeUntil(waitUntil);
  const { duration } = useFormats();
  const mistake = useMistake(action.problem);
  // The same wrong secret again would only cost another attempt.
  const isWrong = action.problem?.kind === "custody.wrongSecret";
  // So would the right one, while too few custodians can finish a try.
  const canTry = waitMs === 0 && !isWrong && action.problem?.kind !== "custody.costAttempt";
  const cost = action.problem?.isCostUnknown ? t.maybeCounted : action.problem?.kind === "custody.tooFew" && t.notCounted;
  const id = useId();
  // A failed try leaves the secret in the form. A running one must not be locked, because it may get the only copy of the key.
  useLockWhile(action.problem !== undefined);
  // The person can still look at the wrong secret. Typing replaces it, because adding to it would cost another attempt.
  useEffect(() => {
    const field = document.getElementById(id);
    if (isWrong && field instanceof HTMLInputElement) {
      field.focus();
      field.select();
    }
  }, [isWrong, id]);

  function change(typed: string): void {
    if (secret === "") {
      onTyping?.();
    }
    action.clear();
    setSecret(typed);
  }
  return (
    <Form onSubmit={() => canTry && onSubmit(secret)}>
      <NameOfSecret />
      <SecretField
        autoFocus
        id={id}
        label={t.secret}
        value={secret}
        onChange={change}
        isReadOnly={action.isRunning}
        mistake={mistake}
        hint={attemptsLeft < maxAttempts ? t.left(attemptsLeft, maxAttempts) : t.all(maxAttempts)}
      />
      {waitMs > 0 && (
        <Notice tone="warning" title={t.wait}>
          <span aria-live="off">{(isOneADay ? t.waitAfterRestore : t.waitFor)(duration(waitMs))}</span>
        </Notice>
      )}
      {isOneADay && waitMs === 0 && <Notice title={t.oneADay}>{t.oneADayWhy}</Notice>}
      {attemptsLeft === 1 && (
        <Notice tone="warning" title={t.last}>
          {t.lastAdvice}
        </Notice>
      )}
      {!mistake && <ProblemNotice problem={action.problem} note={cost} />}
      {action.isRunning && <CustodyProgress />}
      <Button type="submit" look={isDangerous ? "danger" : "primary"} isPending={action.isRunning} isDisabled={!canTry}>
        {label}
      </Button>
    </Form>
  );
}

/** The words for a problem that lies in what the person typed. */
function useMistake(problem: Problem | undefined): string | undefined {
  const { hints } = useTexts().secretForm;
  const words = useTexts().problems;
  if (!problem || !(problem.kind === "custody.wrongSecret" || problem.kind.startsWith("secret."))) {
    return undefined;
  }
  const [title, nextStep] = words[problem.kind];
  return [`${title}.`, ...(problem.hints ?? []).map((hint) => hints[hint]), nextStep].join(" ");
}

/** Counts down, and stays at 0. */
function useTimeUntil(time: number): number {
  const [now, setNow] = useState(Date.now);
  useEffect(() => {
    const tick = (): void => setNow(Date.now());
    const timers = [setTimeout(tick), setInterval(tick, 1000)];
    return () => timers.forEach(clearInterval);
  }, [time]);
  return Math.max(0, time - now);
}
