/** The two steps in which a person gets a new secret: choosing it, and typing it once more. */
import { Dices } from "lucide-react";
import { type ReactNode, useState } from "react";
import { engine } from "../../page/engine.js";
import { useLanguage, useTexts } from "../../page/language.js";
import { type Action, useAction } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { Form, SecretField } from "../../ui/fields.js";
import { Notice } from "../../ui/notice.js";
import { OldLoginNotice, ProblemNotice } from "../../ui/problem-notice.js";
import { CustodyProgress } from "../../ui/progress.js";
import { suggestSecret } from "./suggestion.js";

interface NewSecretProps {
  /** The words on the last button. */
  readonly label: string;
  /** Its progress and its problem are shown. */
  readonly action: Action;
  /** Gets the secret once the person has typed it twice. */
  readonly onChosen: (secret: string) => void;
  /** A reason of the caller's not to take this secret. */
  readonly mistakeOf?: (secret: string) => string | undefined;
}

export function NewSecret({ label, action, onChosen, mistakeOf }: NewSecretProps): ReactNode {
  const [secret, setSecret] = useState("");
  const [isChosen, setIsChosen] = useState(false);
  return isChosen ? (
    <Repeating {...{ secret, label, action }} onRepeated={() => onChosen(secret)} onBack={() => setIsChosen(false)} />
  ) : (
    <Choosing {...{ secret, setSecret, mistakeOf }} onChosen={() => setIsChosen(true)} />
  );
}

interface ChoosingProps extends Pick<NewSecretProps, "mistakeOf"> {
  readonly secret: string;
  readonly setSecret: (secret: string) => void;
  readonly onChosen: () => void;
}

function Choosing({ secret, setSecret, mistakeOf, onChosen }: ChoosingProps): ReactNode {
  const t = useTexts().newSecret;
  const words = useTexts().problems;
  const language = useLanguage();
  const [suggestion, setSuggestion] = useState<string>();
  const checking = useAction();
  const mistake = mistakeOf?.(secret) ?? (checking.problem && words[checking.problem.kind].join(". "));

  function change(typed: string): void {
    checking.clear();
    setSecret(typed);
  }
  async function suggest(): Promise<void> {
    const suggested = await suggestSecret(language);
    setSuggestion(suggested);
    setSecret(suggested);
  }
  async function check(): Promise<void> {
    await engine().entrance.checkSecret(secret);
    if (!mistakeOf?.(secret)) {
      onChosen();
    }
  }
  return (
    <Form onSubmit={() => checking.run(check)}>
      <SecretField isNew label={t.label} hint={t.advice} value={secret} onChange={change} mistake={mistake} />
      <output className="suggestion" aria-label={t.suggested}>
        {suggestion === secret && suggestion}
      </output>
      <Button icon={Dices} onPress={() => checking.run(suggest)}>
        {suggestion ? t.another : t.suggest}
      </Button>
      <Button type="submit" look="primary">
        {t.next}
      </Button>
    </Form>
  );
}

interface RepeatingProps extends Pick<NewSecretProps, "label" | "action"> {
  readonly secret: string;
  readonly onRepeated: () => void;
  readonly onBack: () => void;
}

function Repeating({ secret, label, action, onRepeated, onBack }: RepeatingProps): ReactNode {
  const t = useTexts().newSecret;
  const [repeated, setRepeated] = useState("");
  const [differs, setDiffers] = useState(false);

  function change(typed: string): void {
    setRepeated(typed);
    setDiffers(false);
  }
  return (
    <Form onSubmit={() => (repeated.normalize("NFKC") === secret.normalize("NFKC") ? onRepeated() : setDiffers(true))}>
      <Notice tone="warning" title={t.warning}>
        {t.keep}
      </Notice>
      <SecretField
        isNew
        autoFocus
        label={t.repeat}
        value={repeated}
        onChange={change}
        isReadOnly={action.isRunning}
        mistake={differs ? t.differs : undefined}
      />
      {action.problem ? <ProblemNotice problem={action.problem} /> : <OldLoginNotice />}
      {action.isRunning && <CustodyProgress />}
      <Button type="submit" look="primary" isPending={action.isRunning}>
        {label}
      </Button>
      <Button look="quiet" isDisabled={action.isRunning} onPress={onBack}>
        {t.back}
      </Button>
    </Form>
  );
}
