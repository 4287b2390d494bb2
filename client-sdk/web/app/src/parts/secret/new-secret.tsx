import { Dices } from "lucide-react";
import { type ReactNode, useState } from "react";
import { engine } from "../../page/engine.js";
import { useLockWhile } from "../../page/guards.js";
import { useLanguage, useTexts } from "../../page/language.js";
import { saveSecret, useNameOfSecret } from "../../page/password-manager.js";
import { type Action, useAction } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { Form, NameOfSecret, SecretField } from "../../ui/fields.js";
import { Notice } from "../../ui/notice.js";
import { OldLoginNotice, ProblemNotice } from "../../ui/problem-notice.js";
import { CustodyProgress } from "../../ui/progress.js";
import "./new-secret.css";
import { suggestSecret } from "./suggestion.js";

interface NewSecretProps {
  /** The words on the last button. */
  readonly label: string;
  /** It runs {@link onChosen}. Its progress and its problem are shown. */
  readonly action: Action;
  /** Gets the secret once the person has typed it twice. The password manager gets it afterwards, unless the result is `false`. */
  readonly onChosen: (secret: string) => Promise<unknown>;
  /** A reason of the caller's not to take this secret. */
  readonly mistakeOf?: (secret: string) => string | undefined;
}

/** The form in which a person chooses a secret, writes it down, and types it once more. */
export function NewSecret({ label, action, onChosen, mistakeOf }: NewSecretProps): ReactNode {
  const t = useTexts().newSecret;
  const words = useTexts().problems;
  const language = useLanguage();
  const name = useNameOfSecret();
  const [secret, setSecret] = useState("");
  const [repeated, setRepeated] = useState("");
  const [suggestion, setSuggestion] = useState<string>();
  const [differs, setDiffers] = useState(false);
  // The early check spares the second typing of a weak secret. It has its own action, so that it never swallows a press.
  const [checking, earlyCheck] = [useAction(), useAction()];
  const problem = checking.problem ?? earlyCheck.problem;
  const mistake = mistakeOf?.(secret) ?? (problem && words[problem.kind].join(". "));
  // After a failed try, the secret in the form may already be valid.
  useLockWhile(action.problem !== undefined);

  function change(typed: string): void {
    checking.clear();
    earlyCheck.clear();
    setDiffers(false);
    setSecret(typed);
  }
  function repeat(typed: string): void {
    setDiffers(false);
    setRepeated(typed);
  }
  async function suggest(): Promise<void> {
    const suggested = await suggestSecret(language);
    setSuggestion(suggested);
    change(suggested);
    setRepeated("");
  }
  async function submit(): Promise<void> {
    await engine().entrance.checkSecret(secret);
    if (!isSameSecret(secret, repeated)) {
      setDiffers(true);
    } else if (!mistakeOf?.(secret)) {
      action.run(async () => (await onChosen(secret)) !== false && saveSecret(name, secret));
    }
  }
  const field = { isNew: true, isReadOnly: action.isRunning };
  return (
    <Form onSubmit={() => action.isRunning || checking.run(submit)}>
      <NameOfSecret />
      <SecretField {...field} label={t.label} hint={t.advice} value={secret} onChange={change} mistake={mistake} />
      <Button icon={Dices} isDisabled={action.isRunning} onPress={() => checking.run(suggest)}>
        {suggestion ? t.another : t.suggest}
      </Button>
      <output className="suggestion" aria-label={t.suggested}>
        {suggestion === secret && suggestion}
      </output>
      <Notice isLive={false} tone="warning" title={t.warning}>
        {t.keep}
      </Notice>
      <SecretField
        {...field}
        label={t.repeat}
        value={repeated}
        onChange={repeat}
        onFocus={() => secret && earlyCheck.run(() => engine().entrance.checkSecret(secret))}
        mistake={differs ? t.differs : undefined}
      />
      {action.problem ? <ProblemNotice problem={action.problem} /> : <OldLoginNotice />}
      {action.isRunning && <CustodyProgress />}
      <Button type="submit" look="primary" isPending={action.isRunning}>
        {label}
      </Button>
    </Form>
  );
}

export function isSameSecret(one: string, other: string): boolean {
  return one.normalize("NFKC") === other.normalize("NFKC");
}
