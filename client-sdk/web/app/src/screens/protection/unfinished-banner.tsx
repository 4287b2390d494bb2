import type { ReactNode } from "react";
import { engine } from "../../page/engine.js";
import { texts } from "../../page/language.js";
import { useRoute } from "../../page/route.js";
import { useQuery } from "../../page/work.js";
import { LinkButton } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";

const useTexts = texts({
  en: {
    title: "Your key is not fully replaced yet",
    why: "Nothing of yours is lost. But until you finish, the former key may still work, and you may be unable to change things.",
    finish: "Finish now",
  },
  de: {
    title: "Ihr Schlüssel ist noch nicht ganz ersetzt",
    why: "Nichts ist verloren. Aber bis zum Abschluss gilt der frühere Schlüssel vielleicht noch, und Sie können womöglich nichts ändern.",
    finish: "Jetzt abschließen",
  },
});

/** Leads to the walk after a theft while it is unfinished, or while two roots open the vault. */
export function UnfinishedBanner(): ReactNode {
  const t = useTexts();
  const isAtWalk = useRoute().join("/") === "protection/stolen";
  const { data: isUnfinished } = useQuery(async () => !isAtWalk && engine().theft.isUnfinished(), String(isAtWalk));
  return (
    isUnfinished && (
      <Notice tone="warning" title={t.title} actions={<LinkButton href="#/protection/stolen">{t.finish}</LinkButton>}>
        {t.why}
      </Notice>
    )
  );
}
