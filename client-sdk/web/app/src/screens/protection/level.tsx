import { ArrowUpFromLine } from "lucide-react";
import type { ReactNode } from "react";
import { useTopic } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useSite } from "../../page/site.js";
import { LeftWithCustodians } from "../../parts/levels/left-with-custodians.js";
import { LevelRisks } from "../../parts/levels/level-choice.js";
import { LEVEL_ICONS, useLevelTexts } from "../../parts/levels/level-texts.js";
import { useIsLevelKnown } from "../../parts/levels/use-is-level-known.js";
import { Topic } from "../../parts/tasks/task.js";
import { levelsAbove } from "../../settings/levels.js";
import { Row, Rows } from "../../ui/screen.js";
import { Custodians } from "./custodians.js";

export function LevelScreen(): ReactNode {
  const t = useTexts().levelSection;
  const level = useTopic("level");
  const { title, benefit } = useLevelTexts()[level];
  const isKnown = useIsLevelKnown();
  const moving = useTexts().move;
  const canMove = levelsAbove(level, useSite().settings.levels).length > 0;
  return (
    <Topic title={t.title}>
      <LeftWithCustodians />
      {level === "custodians" && <Custodians />}
      {isKnown && (canMove || level !== "custodians") && (
        <Rows>
          {level !== "custodians" && <Row icon={LEVEL_ICONS[level]} title={title} detail={benefit} />}
          {canMove && <Row icon={ArrowUpFromLine} title={moving.title} detail={t.moveWhy} href="#/protection/move" />}
        </Rows>
      )}
      {isKnown && <LevelRisks levels={[level]} />}
    </Topic>
  );
}
