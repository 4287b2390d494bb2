import type { ReactNode } from "react";
import { useTexts } from "../../page/language.js";
import { LinkButton } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";

/** Takes the place of practice, which must not use the last attempts. */
export function FewAttempts(): ReactNode {
  const t = useTexts().secretBanner;
  return (
    <Notice tone="warning" title={t.few} actions={<LinkButton href="#/protection/forgot">{t.choose}</LinkButton>}>
      {t.fewWhy}
    </Notice>
  );
}
