import type { GivenAnswer } from "@custodian/client/vault";
import { CircleCheck, Copy, Undo2 } from "lucide-react";
import type { ReactNode } from "react";
import { useFormats } from "../../page/formats.js";
import { useLanguage, useTexts } from "../../page/language.js";
import { nameOf } from "../../parts/sharing/kinds.js";
import { Button, LinkButton } from "../../ui/button.js";
import { Gate } from "../../ui/gate.js";
import { Notice } from "../../ui/notice.js";
import { toast } from "../../ui/toast.js";

interface AnsweredProps {
  readonly answer: GivenAnswer;
  /** Whether the person has just agreed in this tab. */
  readonly isNew: boolean;
  readonly onAgain: () => void;
}

/** The return code and the way back. The app never leaves by itself, because the person may have begun in another browser. */
export function Answered({ answer, isNew, onAgain }: AnsweredProps): ReactNode {
  const t = useTexts().answered;
  const formats = useFormats();
  const language = useLanguage();
  const { domain, code, returnAddress, time, shares } = answer;
  const isStopped = shares.every(({ withdrawn }) => withdrawn);

  const lead = (
    <>
      {t.received(domain, formats.date(time))}{" "}
      <bdi>{formats.list(shares.map(({ question }) => nameOf(question?.kind ?? "", language)))}</bdi>. {isStopped && t.stopped}
    </>
  );
  return (
    <Gate icon={isStopped ? Undo2 : CircleCheck} tone={isStopped ? "info" : "good"} title={isNew ? t.shared : t.before} lead={lead}>
      {!isStopped && (
        <>
          {returnAddress && (
            <LinkButton className="return" look="primary" href={returnAddress} rel="noreferrer">
              {t.back(domain)}
            </LinkButton>
          )}
          <Code code={code} advice={returnAddress ? t.orTypeIt : t.typeIt(domain)} />
        </>
      )}
      <div className="actions afterwards">
        <LinkButton look="quiet" href="#/shared">
          {t.toShared}
        </LinkButton>
        {!isNew && (
          <Button look="quiet" onPress={onAgain}>
            {t.again}
          </Button>
        )}
      </div>
    </Gate>
  );
}

function Code({ code, advice }: { code: string; advice: string }): ReactNode {
  const t = useTexts().answered;
  const grouped = code.replace(/.{4}(?=.)/g, "$& ");
  const copy = (): void =>
    void navigator.clipboard.writeText(code).then(
      () => toast(t.copied),
      () => toast(t.notCopied),
    );
  return (
    <>
      <section className="stack tight" aria-label={t.code}>
        <p>{advice}</p>
        <p className="suggestion code" translate="no">
          {grouped}
        </p>
        <Button icon={Copy} onPress={copy}>
          {t.copy}
        </Button>
      </section>
      <Notice title={t.secret}>{t.why}</Notice>
    </>
  );
}
