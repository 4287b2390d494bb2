import { Landmark } from "lucide-react";
import type { ReactNode } from "react";
import type { Health, Holders } from "../../engine/account/holders.js";
import { engine } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useOnce } from "../../page/work.js";
import { Button, LinkButton } from "../../ui/button.js";
import { Badge, Notice, type Tone } from "../../ui/notice.js";
import { Loaded } from "../../ui/problem-notice.js";
import { Region } from "../../ui/region.js";
import { Row, Rows } from "../../ui/screen.js";

const TONES: Record<Health, Tone> = { keeps: "good", lacks: "warning", silent: "warning", faulty: "danger" };

export function Custodians(): ReactNode {
  const t = useTexts().holders;
  const holders = useOnce(() => engine().key.holders());
  return (
    <Loaded query={holders}>
      {(found) => (
        <div className="holders stack">
          <p className="muted">{t.how(found.threshold, found.parts)}</p>
          <Advice holders={found} onCheck={holders.retry} />
          <Rows>
            {found.custodians.map(({ id, operator, region, health }) => (
              <Row key={id} icon={Landmark} title={<bdi>{operator}</bdi>} detail={<Region name={region} />}>
                <Badge tone={TONES[health]}>{t.health[health]}</Badge>
              </Row>
            ))}
          </Rows>
        </div>
      )}
    </Loaded>
  );
}

/** Only the first thing to do. A renewal needs every custodian, and no unfinished change. */
function Advice({ holders: { custodians, threshold, hasOtherKey }, onCheck }: { holders: Holders; onCheck: () => void }): ReactNode {
  const t = useTexts().holders;
  const count = (...wanted: Health[]): number => custodians.filter(({ health }) => wanted.includes(health)).length;
  if (count("keeps", "lacks") < custodians.length) {
    const isEnough = count("keeps") >= threshold;
    return (
      <Notice tone={isEnough ? "info" : "warning"} actions={<Button onPress={onCheck}>{t.again}</Button>}>
        {isEnough ? t.enough : t.tooFew}
      </Notice>
    );
  }
  if (hasOtherKey) {
    return (
      <Notice tone="warning" title={t.other}>
        {t.finish}
      </Notice>
    );
  }
  return (
    count("lacks") > 0 && (
      <Notice tone="warning" title={t.lacking} actions={<LinkButton href="#/protection/renew">{t.renew}</LinkButton>}>
        {t.renewIt}
      </Notice>
    )
  );
}
