import type { VaultLoss } from "@custodian/client/vault";
import { Download } from "lucide-react";
import { type ReactNode, useState } from "react";
import { download } from "../../page/download.js";
import { useTexts } from "../../page/language.js";
import { Button } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";

const MOST_SHOWN = 10;

/** What this browser knew, and a restored vault lacks. */
export function LostChanges({ items, contacts }: VaultLoss): ReactNode {
  const t = useTexts().lostChanges;
  const [isSeen, setIsSeen] = useState(false);
  const lines = [
    ...items.map(({ card, version }) => (version > 1 ? t.version(card.name, version) : card.name)),
    ...contacts.map(({ name }) => t.contact(name)),
  ];
  const actions = (
    <>
      <Button icon={Download} onPress={() => download(`${lines.join("\n")}\n`, t.file)}>
        {t.save}
      </Button>
      <Button onPress={() => setIsSeen(true)}>{t.understood}</Button>
    </>
  );
  return (
    !isSeen && (
      <Notice tone="warning" title={t.title} actions={actions}>
        <ul>
          {lines.slice(0, MOST_SHOWN).map((line, at) => (
            <li key={at}>
              <bdi>{line}</bdi>
            </li>
          ))}
          {lines.length > MOST_SHOWN && <li>{t.more(lines.length - MOST_SHOWN)}</li>}
        </ul>
        <p>{t.advice}</p>
      </Notice>
    )
  );
}
