import type { GivenAnswer } from "@custodian/client/vault";
import { CircleCheck, Copy, Undo2 } from "lucide-react";
import { type ReactNode, useEffect, useRef } from "react";
import { useTopic } from "../../page/engine.js";
import { useFormats } from "../../page/formats.js";
import { texts, useLanguage } from "../../page/language.js";
import { Button, LinkButton } from "../../ui/button.js";
import { Gate } from "../../ui/gate.js";
import { Notice } from "../../ui/notice.js";
import { toast } from "../../ui/toast.js";
import { nameOf } from "./kinds.js";

const useTexts = texts({
  en: {
    shared: "Your answer is shared",
    before: "You have answered this request",
    received: (domain: string, time: string) => `${domain} got this on ${time}:`,
    stopped: "You have stopped sharing it since.",
    back: (domain: string) => `Continue at ${domain}`,
    code: "Your code",
    typeIt: (domain: string) => `Type this code into the page of ${domain} on which you began.`,
    orTypeIt: "If you began in another browser, type this code into the page there.",
    copy: "Copy the code",
    copied: "Copied",
    notCopied: "Select the code, and copy it by hand",
    secret: "Give the code to nobody else",
    why: "Whoever sent you the link could use it to pass your details off as their own.",
    toShared: "See what I share",
    again: "Answer again",
  },
  de: {
    shared: "Ihre Antwort ist geteilt",
    before: "Sie haben diese Anfrage beantwortet",
    received: (domain: string, time: string) => `${domain} hat am ${time} erhalten:`,
    stopped: "Sie haben die Freigabe inzwischen beendet.",
    back: (domain: string) => `Weiter bei ${domain}`,
    code: "Ihr Code",
    typeIt: (domain: string) => `Geben Sie diesen Code auf der Seite von ${domain} ein, auf der Sie begonnen haben.`,
    orTypeIt: "Wenn Sie in einem anderen Browser begonnen haben, geben Sie diesen Code dort ein.",
    copy: "Code kopieren",
    copied: "Kopiert",
    notCopied: "Markieren Sie den Code, und kopieren Sie ihn von Hand",
    secret: "Geben Sie den Code niemand anderem",
    why: "Wer Ihnen den Link geschickt hat, könnte damit Ihre Angaben als die eigenen ausgeben.",
    toShared: "Meine Freigaben ansehen",
    again: "Noch einmal antworten",
  },
});

interface AnsweredProps {
  readonly answer: GivenAnswer;
  /** Whether the person has just agreed in this tab. */
  readonly isNew: boolean;
  readonly onAgain: () => void;
}

/** The way back to the business, and the return code. */
export function Answered({ answer, isNew, onAgain }: AnsweredProps): ReactNode {
  const t = useTexts();
  const formats = useFormats();
  const language = useLanguage();
  const { domain, code, returnAddress, time, shares } = answer;
  const isStopped = shares.every(({ withdrawn }) => withdrawn);
  useReturn(isNew ? returnAddress : undefined);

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
  const t = useTexts();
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

/** Goes to the business once, so that the back button can come back here. It waits for running work, which leaving would break off. */
function useReturn(address: string | undefined): void {
  const isBusy = useTopic("busy") > 0;
  const hasLeft = useRef(false);
  useEffect(() => {
    if (address && !isBusy && !hasLeft.current) {
      hasLeft.current = true;
      location.assign(address);
    }
  }, [address, isBusy]);
}
