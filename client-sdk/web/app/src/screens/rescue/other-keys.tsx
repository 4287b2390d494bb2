import { KeyRound, RotateCcw } from "lucide-react";
import type { ReactNode } from "react";
import { engine } from "../../page/engine.js";
import { useFormats } from "../../page/formats.js";
import { useTexts } from "../../page/language.js";
import { useOnce } from "../../page/work.js";
import { Gate } from "../../ui/gate.js";
import { Notice } from "../../ui/notice.js";
import { Options } from "../../ui/options.js";
import { Loaded } from "../../ui/problem-notice.js";

export function OtherKeys({ back }: { back: ReactNode }): ReactNode {
  const t = useTexts().otherKeys;
  const { date } = useFormats();
  const keys = useOnce(() => engine().rescue.keys());
  return (
    <Gate icon={RotateCcw} title={t.title} lead={t.lead}>
      <Loaded query={keys}>
        {({ kept, present }) => {
          const options = kept
            .filter(({ number }) => number !== present)
            .map(({ number, created }) => ({
              icon: KeyRound,
              title: t.name(number),
              detail: created ? t.since(date(created)) : "",
              onPress: () => void engine().rescue.choose(number),
            }));
          return options.length > 0 ? <Options options={options} /> : <Notice>{t.none}</Notice>;
        }}
      </Loaded>
      {back}
    </Gate>
  );
}
