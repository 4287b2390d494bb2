import { Landmark } from "lucide-react";
import type { ReactNode } from "react";
import type { Health, Holders } from "../../engine/protection/holders.js";
import { engine } from "../../page/engine.js";
import { texts } from "../../page/language.js";
import { useOnce } from "../../page/work.js";
import { Button, LinkButton } from "../../ui/button.js";
import { Badge, Notice, type Tone } from "../../ui/notice.js";
import { Loaded } from "../../ui/problem-notice.js";
import { Row, Rows } from "../../ui/screen.js";

const useTexts = texts({
  en: {
    how: (needed: number, all: number) =>
      `Your key is split among ${all} custodians. Any ${needed} of them give it back, together with your sign-in and your secret. ` +
      `If ${needed} of them conspired, they could guess at your secret without limit. So it must be hard to guess. You also trust whoever runs this website, because you type the secret here.`,
    health: { keeps: "Keeps a part", lacks: "Has no part", silent: "Does not answer", faulty: "Answers wrongly" },
    lacking: "Not every custodian has a part of your key",
    renewIt: "Renew it, so that you can get it back even if some of them fail.",
    renew: "Renew the key",
    enough: "Enough custodians answer to unlock. A change of your secret or your key needs all of them.",
    tooFew: "Too few custodians answer to unlock right now. If this lasts, export your things before you lock.",
    again: "Check again",
    other: "An earlier change did not finish",
    finish: "Unlock with the newest secret that you chose. If this note stays, or you forgot that secret, use “My device was stolen”.",
  },
  de: {
    how: (needed: number, all: number) =>
      `Ihr Schlüssel ist auf ${all} Verwahrer verteilt. Beliebige ${needed} geben ihn zurück, zusammen mit Ihrer Anmeldung und Ihrem Geheimnis. ` +
      `Würden sich ${needed} verschwören, könnten sie Ihr Geheimnis unbegrenzt raten. Es muss also schwer zu erraten sein. Sie vertrauen auch dem Betreiber dieser Website, denn Sie geben es hier ein.`,
    health: {
      keeps: "Hütet einen Teil",
      lacks: "Hat keinen Teil",
      silent: "Antwortet nicht",
      faulty: "Antwortet falsch",
    },
    lacking: "Nicht jeder Verwahrer hat einen Teil Ihres Schlüssels",
    renewIt: "Erneuern Sie ihn, damit Sie ihn auch zurückbekommen, wenn einige ausfallen.",
    renew: "Schlüssel erneuern",
    enough: "Zum Entsperren antworten genug Verwahrer. Um Geheimnis oder Schlüssel zu ändern, braucht es alle.",
    tooFew: "Zum Entsperren antworten gerade zu wenige Verwahrer. Bleibt das so, exportieren Sie Ihre Ablage, bevor Sie sperren.",
    again: "Erneut prüfen",
    other: "Eine frühere Änderung wurde nicht abgeschlossen",
    finish:
      "Entsperren Sie mit dem Geheimnis, das Sie zuletzt gewählt haben. Bleibt dieser Hinweis oder haben Sie es vergessen, wählen Sie „Mein Gerät wurde gestohlen“.",
  },
});

const TONES: Record<Health, Tone> = { keeps: "good", lacks: "warning", silent: "warning", faulty: "danger" };

export function Custodians(): ReactNode {
  const t = useTexts();
  const holders = useOnce(() => engine().key.holders());
  return (
    <Loaded query={holders}>
      {(found) => (
        <div className="holders stack">
          <p className="muted">{t.how(found.threshold, found.parts)}</p>
          <Advice holders={found} onCheck={holders.retry} />
          <Rows>
            {found.custodians.map(({ id, operator, region, health }) => (
              <Row key={id} icon={Landmark} title={<bdi>{operator}</bdi>} detail={<bdi>{region}</bdi>}>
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
  const t = useTexts();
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
