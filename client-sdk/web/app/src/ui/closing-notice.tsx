import type { ReactNode } from "react";
import { useFormats } from "../page/formats.js";
import { useTexts } from "../page/language.js";
import { useSite } from "../page/site.js";
import { LinkButton } from "./button.js";
import { Notice } from "./notice.js";

/**
 * Announces the service's closing date, if it has one. Nobody can hide it, because the key alone opens no document after that day.
 * @param download The route of "Download everything", if the vault is open.
 */
export function ClosingNotice({ download }: { download?: string | undefined }): ReactNode {
  const t = useTexts().closing;
  const { date } = useFormats();
  const { name, vault, closing_date: day } = useSite().settings;
  if (!day) {
    return null;
  }
  // Without a time, the date would be read as UTC, and people west of Greenwich would see the day before.
  const title = t.title(name, date(new Date(`${day}T12:00`)));
  return (
    <Notice isLive={false} tone="warning" title={title} actions={download && <LinkButton href={download}>{t.download}</LinkButton>}>
      {vault ? t.vault : t.key}
    </Notice>
  );
}
