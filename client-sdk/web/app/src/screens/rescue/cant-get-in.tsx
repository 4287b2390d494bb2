import { canUsePasskeys } from "@custodian/client/passkey";
import {
  Building2,
  CircleHelp,
  FileKey,
  Fingerprint,
  KeyRound,
  LifeBuoy,
  Lightbulb,
  RotateCcw,
  ScrollText,
  Search,
  SearchX,
  ShieldAlert,
} from "lucide-react";
import { type ReactNode, useState } from "react";
import { engine, useTopic } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { go, isRequest } from "../../page/route.js";
import { SHEET_ROUTE } from "../../page/sheet-route.js";
import { useSite } from "../../page/site.js";
import { useAction, useOnce } from "../../page/work.js";
import { unlockWithPasskey } from "../../parts/passkeys/unlocking.js";
import { Button, LinkButton } from "../../ui/button.js";
import { Gate, Points } from "../../ui/gate.js";
import { type Option, Options } from "../../ui/options.js";
import { ProblemNotice } from "../../ui/problem-notice.js";
import { ListProgress } from "../../ui/progress.js";
import { LostBoth } from "./lost-both.js";
import { OtherKeys } from "./other-keys.js";
import { StolenWhileLocked } from "./stolen-while-locked.js";
import { WithKeyFile } from "./with-key-file.js";

type Reason = "asked" | "exhausted" | "keyless" | "fileLost" | "remains" | "lost" | "maybeLost";
type Way = keyof typeof ICONS;

const ICONS = {
  forgot: Lightbulb,
  passkey: Fingerprint,
  moving: Building2,
  sheet: ScrollText,
  keyFile: FileKey,
  otherKeys: RotateCcw,
  stolen: ShieldAlert,
  lostBoth: SearchX,
};

/** Every way from here ends in a next step. */
export function CantGetIn({ reason, onBack }: { reason: Reason; onBack?: () => void }): ReactNode {
  const t = useTexts().cantGetIn;
  const { settings } = useSite();
  const { help, custodians } = settings;
  const offer = useTopic("passkeys");
  const [way, setWay] = useState<Exclude<Way, "passkey" | "moving" | "sheet">>();
  const { data: isMoving, problem } = useOnce(() => engine().waysIn.isMoveBrokenOff());
  const opening = useAction();
  // This person may well know their secret.
  const isLoss = reason === "lost" || reason === "maybeLost";
  const words = isLoss ? { ...t.ways, lostBoth: t.nothing } : t.ways;
  const back = (
    <Button look="quiet" onPress={way ? () => setWay(undefined) : onBack}>
      {t.back}
    </Button>
  );
  async function enterByPasskey(): Promise<void> {
    // A business's request would be lost by going elsewhere.
    if (offer && (await unlockWithPasskey(offer, settings)) && !isRequest(location.hash)) {
      go("/protection/forgot");
    }
  }
  function take(chosen: Way): void {
    if (chosen === "passkey") {
      opening.run(enterByPasskey);
    } else if (chosen === "moving") {
      opening.run(() => engine().waysIn.openWithService());
    } else if (chosen === "sheet") {
      location.assign(SHEET_ROUTE);
    } else {
      setWay(chosen);
    }
  }
  const isOffered = {
    forgot: reason === "asked",
    passkey: way === "forgot" && offer !== undefined && canUsePasskeys(),
    moving: isMoving,
    sheet: !!custodians,
    keyFile: true,
    otherKeys: !!custodians,
    stolen: true,
    lostBoth: true,
  };
  const optionsOf = (ways: Way[], said: typeof words): Option[] =>
    ways
      .filter((name) => isOffered[name])
      .map((name) => ({ icon: ICONS[name], title: said[name][0], detail: said[name][1], onPress: () => take(name) }));
  switch (way) {
    case "forgot":
      return (
        <Gate icon={Lightbulb} title={t.ways.forgot[0]} lead={t.noReset}>
          <ProblemNotice problem={opening.problem} />
          {opening.isRunning && <ListProgress />}
          <Options options={optionsOf(["passkey", "sheet", "keyFile", "lostBoth"], { ...t.ways, lostBoth: t.nothing })} />
          <Points
            points={[
              [Search, t.look],
              [CircleHelp, t.type],
              [KeyRound, t.notPassword],
            ]}
          />
          {back}
        </Gate>
      );
    case "keyFile":
      return <WithKeyFile back={back} />;
    case "otherKeys":
      return <OtherKeys back={back} />;
    case "stolen":
      return <StolenWhileLocked back={back} />;
    case "lostBoth":
      return <LostBoth isLoss={isLoss} back={back} />;
    case undefined:
      return (
        <Gate icon={LifeBuoy} title={t.reasons[reason][0]} lead={t.reasons[reason][1]}>
          <ProblemNotice problem={opening.problem} />
          <Options isLoading={isMoving === undefined && !problem} options={optionsOf(Object.keys(ICONS) as Way[], words)} />
          {help && (
            <LinkButton href={help} target="_blank" rel="noreferrer">
              {t.help}
            </LinkButton>
          )}
          {onBack && back}
        </Gate>
      );
  }
}
