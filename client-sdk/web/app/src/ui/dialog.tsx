import type { ReactNode } from "react";
import { Dialog as AriaDialog, Heading, Modal, ModalOverlay } from "react-aria-components";
import { texts } from "../page/language.js";
import { useAction } from "../page/work.js";
import { Button } from "./button.js";
import { Form } from "./fields.js";
import { ProblemNotice } from "./problem-notice.js";

const useTexts = texts({ en: { cancel: "Cancel" }, de: { cancel: "Abbrechen" } });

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

/** A question or a small form, with one button and "Cancel". */
export function FormDialog({ title, onClose, children, action, isDangerous, isDisabled, onSubmit }: FormDialogProps): ReactNode {
  const t = useTexts();
  const { run, isRunning, problem } = useAction();
  return (
    <Dialog title={title} onClose={isRunning ? () => undefined : onClose}>
      <Form onSubmit={() => run(() => onSubmit().then(onClose))}>
        {children}
        <ProblemNotice problem={problem} />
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
