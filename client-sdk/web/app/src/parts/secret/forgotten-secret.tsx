import type { ReactNode } from "react";
import { useTexts } from "../../page/language.js";
import { type Action, useOnce } from "../../page/work.js";
import { Loaded } from "../../ui/problem-notice.js";
import { FreshStart } from "./fresh-start.js";
import { NewSecret } from "./new-secret.js";

interface ForgottenSecretProps {
  /** Whether the new secret can take the former one's place. Otherwise it needs a fresh start. */
  readonly canChange: () => Promise<boolean>;
  readonly action: Action;
  /** The number is that of the fresh start. */
  readonly onChosen: (secret: string, number: number | undefined) => Promise<unknown>;
}

/** A new secret for somebody who has their key, and not its secret. */
export function ForgottenSecret({ canChange, action, onChosen }: ForgottenSecretProps): ReactNode {
  const t = useTexts().forgottenSecret;
  const form = (number?: number): ReactNode => (
    <>
      {number !== 0 && <p>{number ? t.formerStays : t.formerEnds}</p>}
      <NewSecret label={t.save} action={action} onChosen={(secret) => onChosen(secret, number)} />
    </>
  );
  return <Loaded query={useOnce(canChange)}>{(isPossible) => (isPossible ? form() : <FreshStart>{form}</FreshStart>)}</Loaded>;
}
