import type { GrantId, OpenedRequest, RequestWarning, VaultItem } from "@custodian/client/vault";
import { Clock, Globe, Hand, Undo2 } from "lucide-react";
import { type ReactNode, useEffect, useRef, useState } from "react";
import { engine } from "../../page/engine.js";
import { useFormats } from "../../page/formats.js";
import { useLanguage, useTexts } from "../../page/language.js";
import { go } from "../../page/route.js";
import { useAction } from "../../page/work.js";
import { useDowngrade } from "../../parts/sharing/downgrade.js";
import { nameOf } from "../../parts/sharing/kinds.js";
import { Button } from "../../ui/button.js";
import { Checkbox } from "../../ui/fields.js";
import { Gate, Points } from "../../ui/gate.js";
import { Notice } from "../../ui/notice.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { Progress } from "../../ui/progress.js";
import { Section } from "../../ui/screen.js";
import { toast } from "../../ui/toast.js";
import { type Choice, type Draft, firstDraft, isMissing } from "./draft.js";
import { Question } from "./question.js";
import { Terms } from "./terms.js";
import { Warnings } from "./warnings.js";

interface ConsentProps {
  readonly request: OpenedRequest;
  readonly items: readonly VaultItem[];
  /** The shares of an earlier answer to the same questions, which the business may have refused. */
  readonly replaced: readonly GrantId[];
  readonly onAnswered: (code: string) => void;
  /** The request must be opened again, because it may have a new warning. */
  readonly onOutdated: () => void;
}

/** Who asks, for what, why and how long; and the one button that agrees. */
export function Consent({ request, items, replaced, onAnswered, onOutdated }: ConsentProps): ReactNode {
  const t = useTexts().consent;
  const formats = useFormats();
  const language = useLanguage();
  const [drafts, setDrafts] = useState(() => request.questions.map((question) => firstDraft(question, items)));
  const [confirmed, setConfirmed] = useState<readonly RequestWarning[]>([]);
  const [stopsReplaced, setStopsReplaced] = useState(replaced.length > 0);
  const [refusals, setRefusals] = useState(0);
  const [isAnswered, setIsAnswered] = useState(false);
  const { run, isRunning, problem, clear } = useAction();
  const downgrade = useDowngrade();
  const form = useRef<HTMLFieldSetElement>(null);
  useEffect(() => form.current?.querySelector<HTMLElement>("[data-missing] :is(.input, button, input:not([hidden]))")?.focus(), [refusals]);

  const change = (at: number, changes: Partial<Draft>): void =>
    setDrafts((all) => all.map((draft, index) => (index === at ? { ...draft, ...changes } : draft)));
  const included = drafts.filter(({ isIncluded }) => isIncluded);
  const isComplete = included.length > 0 && !drafts.some(isMissing) && request.warnings.every((warning) => confirmed.includes(warning));
  const isWorking = isRunning || isAnswered;

  /** A failure leaves the new items in the vault, and shares none. The next try takes them from there. */
  async function agree(): Promise<void> {
    const answers: (VaultItem | null)[] = [];
    for (const [at, { isIncluded, choice, kind }] of drafts.entries()) {
      const item = isIncluded ? await store(choice, nameOf(kind, language)) : null;
      change(at, item ? { choice: { from: "vault", item } } : {});
      answers.push(item);
    }
    // This comes first, because the answer ends this screen, which could then neither show a failure nor try again.
    if (stopsReplaced) {
      await engine().requests.stopReplaced(replaced);
    }
    onAnswered((await downgrade.send((isAllowed) => engine().requests.answer(request, answers, confirmed, isAllowed))).code);
    setIsAnswered(true);
  }

  function decline(): void {
    go("/things", { replace: true });
    toast(t.declined);
  }

  function reopen(): void {
    clear();
    onOutdated();
  }

  const heading = (
    <>
      <bdi className="asker">{request.domain}</bdi> {t.asks}
    </>
  );
  return (
    <Gate isWide icon={Globe} title={t.title} heading={heading} lead={t.checked}>
      <Terms domain={request.domain} terms={request.terms} />
      <fieldset className="stack consent" ref={form} disabled={isWorking}>
        <Section title={t.what}>
          <ul className="card rows">
            {drafts.map((draft, at) => (
              <Question key={at} draft={draft} items={items} isChecked={refusals > 0} onChange={(changes) => change(at, changes)} />
            ))}
          </ul>
          {included.some(({ choice }) => choice.from !== "vault") && <p className="muted small">{t.staysInVault}</p>}
        </Section>
        {replaced.length > 0 && (
          <Checkbox isChecked={stopsReplaced} onChange={setStopsReplaced}>
            {t.stopReplaced}
          </Checkbox>
        )}
        <Warnings request={request} confirmed={confirmed} isChecked={refusals > 0} onChange={setConfirmed} />
      </fieldset>
      <Points
        points={[
          [Clock, t.readFor(request.domain, formats.duration(request.readForMs))],
          [Undo2, t.stop],
          [Hand, t.onlyIfExpected],
        ]}
      />
      {refusals > 0 && included.length === 0 && <Notice tone="warning">{t.nothingChosen}</Notice>}
      {downgrade.question}
      <ProblemNotice problem={problem} onRetry={problem?.kind === "vault.outdated" ? reopen : undefined} />
      {isWorking && <Progress label={included.every(({ choice }) => choice.from === "vault") ? t.sharing : t.storing} />}
      <div className="stack tight">
        <Button look="primary" isPending={isWorking} onPress={() => (isComplete ? run(agree) : setRefusals(refusals + 1))}>
          {t.agree}
        </Button>
        <Button isDisabled={isWorking} onPress={decline}>
          {t.decline}
        </Button>
      </div>
    </Gate>
  );
}

async function store(choice: Choice, name: string): Promise<VaultItem> {
  switch (choice.from) {
    case "vault":
      return choice.item;
    case "file":
      return engine().requests.store(choice.file, name);
    case "typing":
      return engine().requests.store(choice.text.trim(), name);
  }
}
