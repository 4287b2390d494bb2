import type { ReactNode } from "react";
import { mayNotBeSaved } from "../page/download.js";
import { useTexts } from "../page/language.js";
import { Button } from "../ui/button.js";
import { Dialog } from "../ui/dialog.js";

/** A web view drops a download without a word. The person must not believe that they have their spare key. */
export function NotSaved(): ReactNode {
  const t = useTexts().notSaved;
  const close = (): void => mayNotBeSaved.set(false);
  return (
    <Dialog title={t.title} onClose={close}>
      <p>{t.advice}</p>
      <p className="code">{location.origin + location.pathname}</p>
      <div className="actions footer">
        <Button look="primary" onPress={close}>
          {t.understood}
        </Button>
      </div>
    </Dialog>
  );
}
