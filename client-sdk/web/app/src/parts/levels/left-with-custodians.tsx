import type { ReactNode } from "react";
import { engine } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useOnce } from "../../page/work.js";
import { LinkButton } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";

export function LeftWithCustodians(): ReactNode {
  const t = useTexts().levelSection;
  return (
    useOnce(() => engine().unfinishedWalks.isLeftWithCustodians()).data && (
      <Notice tone="warning" title={t.left} actions={<LinkButton href="#/protection/leave">{t.destroy}</LinkButton>}>
        {t.leftWhy}
      </Notice>
    )
  );
}
