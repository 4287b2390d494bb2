import { KeyRound } from "lucide-react";
import { type ReactNode, useState } from "react";
import type { NewUserStage } from "../../bridge/stage.js";
import { engine } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useSite } from "../../page/site.js";
import { useAction } from "../../page/work.js";
import { NewKeyFile } from "../../parts/key-file/new-key-file.js";
import { LevelChoice } from "../../parts/levels/level-choice.js";
import { LEVEL_ICONS, useLevelTexts } from "../../parts/levels/level-texts.js";
import { NewSecret } from "../../parts/secret/new-secret.js";
import { ExistingSheets } from "../../parts/sheets/names.js";
import { type Level, LEVELS } from "../../settings/levels.js";
import { Button } from "../../ui/button.js";
import { Gate } from "../../ui/gate.js";
import { OldLoginNotice, ProblemNotice } from "../../ui/problem-notice.js";
import { CantGetIn } from "../rescue/lazy.js";
import { RequestWaits } from "./request-waits.js";

export function FirstTime({ stage }: { stage: NewUserStage }): ReactNode {
  const t = useTexts().firstTime;
  const { settings } = useSite();
  const offered = LEVELS.filter((level) => settings.levels.includes(level));
  const levels = offered.filter((level) => level !== "service" || stage.mayUseService || offered.length === 1);
  const [level, setLevel] = useState(levels.length === 1 ? levels[0] : undefined);
  return level ? (
    <AtLevel level={level} onOther={levels.length > 1 ? () => setLevel(undefined) : undefined} />
  ) : (
    <Gate isWide icon={KeyRound} title={t.who} lead={t.why}>
      <ExistingSheets />
      <RequestWaits />
      <LevelChoice levels={levels} onChosen={setLevel} />
    </Gate>
  );
}

function AtLevel({ level, onOther }: { level: Level; onOther: (() => void) | undefined }): ReactNode {
  const t = useTexts().firstTime;
  const words = useLevelTexts()[level];
  const action = useAction();
  if (action.problem?.kind === "custody.severalKeys") {
    return <CantGetIn reason="remains" />;
  }
  const hasSecret = level === "custodians";
  // Without a choice of levels, no earlier screen has named the custodians.
  const aboutSecret = onOther ? t.lead : `${words.present}. ${words.benefit}`;
  return (
    <Gate
      icon={hasSecret ? undefined : LEVEL_ICONS[level]}
      title={hasSecret ? t.title : words.title}
      lead={hasSecret ? aboutSecret : words.risks}
    >
      <ExistingSheets />
      <RequestWaits />
      {level === "service" && (
        <>
          {action.problem ? <ProblemNotice problem={action.problem} /> : <OldLoginNotice />}
          <Button look="primary" isPending={action.isRunning} onPress={() => action.run(() => engine().waysIn.beginWithService())}>
            {t.create}
          </Button>
        </>
      )}
      {hasSecret && <NewSecret label={t.create} action={action} onChosen={(secret) => engine().entrance.begin(secret)} />}
      {level === "own" && <NewKeyFile make={() => engine().waysIn.newKeyFile()} onBack={(file) => engine().waysIn.beginWithFile(file)} />}
      {onOther && (
        <Button look="quiet" isDisabled={action.isRunning} onPress={onOther}>
          {t.other}
        </Button>
      )}
    </Gate>
  );
}
