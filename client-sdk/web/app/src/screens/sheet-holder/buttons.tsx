import type { ComponentProps, ReactNode } from "react";
import { useTexts } from "../../page/language.js";
import { leaveSheet } from "../../page/sheet-route.js";
import { useSite } from "../../page/site.js";
import { useAction } from "../../page/work.js";
import { Button, LinkButton } from "../../ui/button.js";
import { ProblemNotice } from "../../ui/problem-notice.js";

type StepProps = { readonly label: string; readonly work: () => Promise<unknown> } & Pick<ComponentProps<typeof Button>, "look" | "icon">;

/** A button for one call of the worker. It says why that failed. */
export function ActionButton({ label, work, look = "primary", icon }: StepProps): ReactNode {
  const { run, isRunning, problem } = useAction();
  return (
    <>
      <ProblemNotice problem={problem} />
      <Button look={look} icon={icon} isPending={isRunning} onPress={() => run(work)}>
        {label}
      </Button>
    </>
  );
}

export function AskSupport(): ReactNode {
  const [t, { help }] = [useTexts().sheetFails, useSite().settings];
  return (
    help && (
      <LinkButton href={help} target="_blank" rel="noreferrer">
        {t.help}
      </LinkButton>
    )
  );
}

/** The worker forgets the code. */
export function LeaveButton(): ReactNode {
  return (
    <Button look="quiet" onPress={leaveSheet}>
      {useTexts().sheetCode.leave}
    </Button>
  );
}
