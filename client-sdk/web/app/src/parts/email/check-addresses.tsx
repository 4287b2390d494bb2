import type { ReactNode } from "react";
import { useTexts } from "../../page/language.js";
import { LinkButton } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";
import { useAddresses } from "./use-addresses.js";

/** Points to the addresses after a theft, because the thief may have changed them. */
export function CheckAddresses(): ReactNode {
  const t = useTexts().checkAddresses;
  return (
    useAddresses().data?.sendsMail && (
      <Notice tone="warning" actions={<LinkButton href="#/protection/email">{t.check}</LinkButton>}>
        {t.theft}
      </Notice>
    )
  );
}
