import type { ReactNode } from "react";
import { useTexts } from "../../page/language.js";
import type { Query } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { Dialog } from "../../ui/dialog.js";
import { Loaded } from "../../ui/problem-notice.js";

interface ReadingDialogProps<T> {
  readonly title: ReactNode;
  readonly query: Query<T>;
  readonly onClose: () => void;
  /** The button beside "Close". */
  readonly action?: ReactNode;
  readonly children?: (data: T) => ReactNode;
}

/** A dialog whose content must be read first. The person can close it meanwhile. */
export function ReadingDialog<T>({ title, query, onClose, action, children = () => null }: ReadingDialogProps<T>): ReactNode {
  const t = useTexts().readingDialog;
  return (
    <Dialog title={title} onClose={onClose}>
      <Loaded query={query}>{children}</Loaded>
      <div className="actions footer">
        <Button onPress={onClose}>{t.close}</Button>
        {action}
      </div>
    </Dialog>
  );
}
