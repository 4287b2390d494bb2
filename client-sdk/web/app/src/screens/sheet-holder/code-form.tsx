import { ScrollText } from "lucide-react";
import { type KeyboardEvent, type ReactNode, useState } from "react";
import type { CodeFault } from "../../bridge/held-sheet.js";
import { engine, lock, useTopic } from "../../page/engine.js";
import { useLockWhile } from "../../page/guards.js";
import { useTexts } from "../../page/language.js";
import { appAddress } from "../../page/login.js";
import { leaveSheet, linkedCode } from "../../page/sheet-route.js";
import { useSite } from "../../page/site.js";
import { useAction } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { Field, Form } from "../../ui/fields.js";
import { Gate } from "../../ui/gate.js";
import { Notice } from "../../ui/notice.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { SignInFirst } from "./sign-in-first.js";

/**
 * @param linked The code that a link has brought, or nothing.
 * @param hasLocked Whether this tab has just forgotten a code.
 */
export function CodeForm({ linked, hasLocked }: { linked: string; hasLocked: boolean }): ReactNode {
  const t = useTexts().sheetCode;
  const { host } = new URL(appAddress(useSite().settings));
  const stage = useTopic("stage");
  const [code, setCode] = useState(() => inGroups(linked));
  const [fault, setFault] = useState<CodeFault>();
  const { run, isRunning, problem } = useAction();
  const crash = stage.name === "unknown" && stage.problem.kind === "unexpected" ? stage.problem : undefined;
  useLockWhile(code !== "", () => {
    setCode("");
    linkedCode.set("");
  });

  async function check(): Promise<void> {
    setFault(undefined);
    await engine().life.loadHeldSheet();
    const found = await engine().heldSheet.take(code);
    setFault(found);
    if (!found) {
      linkedCode.set("");
    }
  }
  // The field has two lines, so that a phone shows the whole code.
  function sendOnEnter(event: KeyboardEvent): void {
    if (event.key === "Enter") {
      event.preventDefault();
      run(check);
    }
  }
  return (
    <Gate icon={ScrollText} title={t.title} lead={linked ? t.linked : t.lead}>
      {hasLocked && !linked && <Notice title={t.locked}>{t.lockedAdvice}</Notice>}
      <Form onSubmit={() => run(check)}>
        <Field
          name="sheet-code"
          rows={2}
          label={t.code}
          hint={t.hint}
          mistake={fault && fault !== "unknown" ? t.mistakes[fault] : undefined}
          autoCorrect="off"
          enterKeyHint="go"
          value={code}
          onChange={setCode}
          onKeyDown={sendOnEnter}
        />
        {fault === "unknown" && (
          <Notice tone="warning" title={t.unknown}>
            {t.unknownAdvice(host)}
          </Notice>
        )}
        <ProblemNotice problem={crash ?? problem} onRetry={crash && lock} />
        <Button type="submit" look="primary" isPending={isRunning && !crash}>
          {t.check}
        </Button>
      </Form>
      <SignInFirst why={t.own} />
      <Button look="quiet" onPress={leaveSheet}>
        {t.back}
      </Button>
    </Gate>
  );
}

/** As on the paper, so that the person can compare them. */
function inGroups(code: string): string {
  return /^\w{28}$/.test(code) ? code.replace(/.{4}(?!$)/g, "$&-") : code;
}
