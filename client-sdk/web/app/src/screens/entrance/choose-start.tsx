import type { KeptStart } from "@custodian/client/account";
import { KeyRound, RotateCcw } from "lucide-react";
import type { ReactNode } from "react";
import { engine } from "../../page/engine.js";
import { useFormats } from "../../page/formats.js";
import { useTexts } from "../../page/language.js";
import { Gate } from "../../ui/gate.js";
import { Options } from "../../ui/options.js";
import { RequestWaits } from "./request-waits.js";

/** No choice is made in advance, even if there is only one fresh start: a thief of the login may have made it. */
export function ChooseStart({ starts }: { starts: readonly KeptStart[] }): ReactNode {
  const t = useTexts().chooseStart;
  const otherKeys = useTexts().otherKeys;
  const { date } = useFormats();
  const choose = (number: number): void => void engine().rescue.choose(number);
  const options = starts.map(({ number, created }) => ({
    icon: RotateCcw,
    title: otherKeys.name(number),
    detail: created ? otherKeys.since(date(created)) : "",
    onPress: () => choose(number),
  }));
  return (
    <Gate icon={RotateCcw} title={t.title} lead={t.lead}>
      <RequestWaits />
      <Options options={[...options, { icon: KeyRound, title: t.none, detail: t.firstKey, onPress: () => choose(0) }]} />
      <details>
        <summary className="muted small">{t.unknown}</summary>
        <p>{t.risk}</p>
      </details>
    </Gate>
  );
}
