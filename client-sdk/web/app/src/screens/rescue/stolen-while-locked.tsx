import { ShieldAlert } from "lucide-react";
import type { ReactNode } from "react";
import { useTexts } from "../../page/language.js";
import { SignOutOthers } from "../../parts/logins/lock-out.js";
import { Gate } from "../../ui/gate.js";

/** The first step after a theft, for a person who cannot open their vault now. */
export function StolenWhileLocked({ back }: { back: ReactNode }): ReactNode {
  const [title, lead] = useTexts().cantGetIn.ways.stolen;
  const { thenReplace } = useTexts().lockOut;
  return (
    <Gate icon={ShieldAlert} tone="warning" title={title} lead={lead}>
      <SignOutOthers afterwards={<p>{thenReplace}</p>} />
      {back}
    </Gate>
  );
}
