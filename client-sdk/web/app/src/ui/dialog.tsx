import { type ReactNode, useState } from "react";
import { Dialog as AriaDialog, Heading, Modal, ModalOverlay } from "react-aria-components";
import { hasDraft } from "../page/drafts.js";
import { useStayForDraft } from "../page/guards.js";
import { useTexts } from "../page/language.js";
import { useAction } from "../page/work.js";
import { Button } from "./button.js";
import { Form } from "./fields.js";
import { Notice } from "./notice.js";
import { ProblemNotice } from "./problem-notice.js";

interface DialogProps {
  readonly title: ReactNode;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

/** It is open while it is drawn. Escape closes it. A click beside it does not, because that would lose what the person has typed. */
export function Dialog({ title, onClose, children }: DialogProps): ReactNode {
  return (
    <ModalOverlay className="backdrop" isOpen onOpenChange={onClose}>
      <Modal className="modal">
        <AriaDialog className="stack">
          <Heading slot="title">{title}</Heading>
          {children}
        </AriaDialog>
      </Modal>
    </ModalOverlay>
  );
}

interface FormDialogProps extends DialogProps {
  /** The words on the button, such as "Delete". */
  readonly action: string;
  readonly isDangerous?: boolean;
  readonly isDisabled?: boolean;
  /** The dialog closes when this has succeeded. After a failure it stays, and says why. */
  readonly onSubmit: () => Promise<unknown>;
}

/** A question or a small form, with one button and "Cancel". Escape and Back warn once before they drop what the person has typed. */
export function FormDialog({ title, onClose, children, action, isDangerous, isDisabled, onSubmit }: FormDialogProps): ReactNode {
  const t = useTexts().dialog;
  const { run, isRunning, problem } = useAction();
  const [warnedOf, setWarnedOf] = useState<"escape" | "back">();
  useStayForDraft(!isRunning && warnedOf !== "back", () => setWarnedOf("back"));
  function escape(): void {
    if (hasDraft() && warnedOf !== "escape") {
      setWarnedOf("escape");
    } else {
      onClose();
    }
  }
  return (
    <Dialog title={title} onClose={isRunning ? () => undefined : escape}>
      <Form onSubmit={() => run(() => onSubmit().then(onClose))} onChange={() => setWarnedOf(undefined)}>
        {children}
        <ProblemNotice problem={problem} />
        {warnedOf && !isRunning && <Notice tone="warning">{t.unsaved}</Notice>}
        <div className="actions footer">
          <Button isDisabled={isRunning} onPress={onClose}>
            {t.cancel}
          </Button>
          <Button type="submit" look={isDangerous ? "danger" : "primary"} isDisabled={isDisabled} isPending={isRunning}>
            {action}
          </Button>
        </div>
      </Form>
    </Dialog>
  );
}
