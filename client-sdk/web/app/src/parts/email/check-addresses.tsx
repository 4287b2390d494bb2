import type { ReactNode } from "react";
import { useTexts } from "../../page/language.js";
import { LinkButton } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";
import { useAddresses } from "./use-addresses.js";

/** Points to the addresses after a walk. A thief may have changed them, and a new holder of the key does not have them yet. */
export function CheckAddresses({ after }: { after: "theft" | "move" }): ReactNode {
  const t = useTexts().checkAddresses;
  const { data } = useAddresses();
  const isNeeded = after === "theft" ? data?.sendsMail : data?.present.some(({ missingAt }) => missingAt.length > 0);
  return (
    isNeeded && (
      <Notice tone="warning" actions={<LinkButton href="#/protection/email">{t.check}</LinkButton>}>
        {t[after]}
      </Notice>
    )
  );
}
