import { ArrowUpFromLine } from "lucide-react";
import type { ReactNode } from "react";
import { engine, useTopic } from "../../page/engine.js";
import { texts } from "../../page/language.js";
import { useSite } from "../../page/site.js";
import { useOnce } from "../../page/work.js";
import { levelsAbove } from "../../settings/levels.js";
import { LinkButton } from "../../ui/button.js";
import { Notice } from "../../ui/notice.js";
import { Row, Rows, Section } from "../../ui/screen.js";
import { toast } from "../../ui/toast.js";
import { AskSecret } from "../protection/ask-secret.js";
import { Custodians } from "../protection/holders.js";
import { leaveTask, Task } from "../protection/task.js";
import { LEVEL_ICONS, useLevelTexts } from "./level-texts.js";
import { useMoveTexts } from "./move-texts.js";

const useTexts = texts({
  en: {
    title: "Who keeps my key",
    moveWhy: "Trust fewer people, and keep all your things.",
    left: "The custodians still keep a key of yours",
    leftWhy:
      "If it is your former key, it opens nothing that you store now. Until its secret destroys it, the app asks you for that secret first.",
    destroy: "Destroy the former key",
    destroyed: "Your former key is destroyed",
  },
  de: {
    title: "Wer meinen Schlüssel hütet",
    moveWhy: "Weniger Menschen vertrauen und die ganze Ablage behalten.",
    left: "Die Verwahrer haben noch einen Schlüssel von Ihnen",
    leftWhy:
      "Ist es Ihr früherer Schlüssel, öffnet er nichts, was Sie jetzt speichern. Bis Sie ihn mit seinem Geheimnis vernichten, fragt die App zuerst danach.",
    destroy: "Früheren Schlüssel vernichten",
    destroyed: "Ihr früherer Schlüssel ist vernichtet",
  },
});

export function WhoHolds(): ReactNode {
  const t = useTexts();
  const level = useTopic("level");
  const { title, choice } = useLevelTexts()[level];
  const moving = useMoveTexts();
  const canMove = levelsAbove(level, useSite().settings.levels).length > 0;
  return (
    <Section title={t.title}>
      <LeftWithCustodians />
      {(canMove || level !== "custodians") && (
        <Rows>
          {level !== "custodians" && <Row icon={LEVEL_ICONS[level]} title={title} detail={choice} />}
          {canMove && <Row icon={ArrowUpFromLine} title={moving.title} detail={t.moveWhy} href="#/protection/move" />}
        </Rows>
      )}
      {level === "custodians" && <Custodians />}
    </Section>
  );
}

export function LeftWithCustodians(): ReactNode {
  const t = useTexts();
  return (
    useOnce(() => engine().moves.isLeftWithCustodians()).data && (
      <Notice tone="warning" title={t.left} actions={<LinkButton href="#/protection/leave">{t.destroy}</LinkButton>}>
        {t.leftWhy}
      </Notice>
    )
  );
}

/** The last step of a move from the custodians to a key file, if that was broken off. */
export function LeaveCustodians(): ReactNode {
  const t = useTexts();
  async function destroy(secret: string): Promise<void> {
    await engine().moves.leaveCustodians(secret);
    toast(t.destroyed);
    leaveTask();
  }
  return (
    <Task title={t.destroy} lead={t.leftWhy}>
      <AskSecret label={t.destroy} onSecret={destroy} />
    </Task>
  );
}
