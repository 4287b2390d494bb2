import { Eye, FileKey, FolderLock, Handshake, Undo2 } from "lucide-react";
import type { ReactNode } from "react";
import type { Wish } from "../../bridge/walk.js";
import { useTopic } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useSite } from "../../page/site.js";
import { useLevelTexts } from "../../parts/levels/level-texts.js";
import { FreshStart } from "../../parts/secret/fresh-start.js";
import { Task } from "../../parts/tasks/task.js";
import type { Level } from "../../settings/levels.js";
import { Button } from "../../ui/button.js";
import { Points } from "../../ui/gate.js";

/** What the person must know before their key goes to another holder. */
export function NewHolder({ level, onAgreed }: { level: Level; onAgreed: (wish: Omit<Wish, "goal">) => void }): ReactNode {
  const t = useTexts().move;
  const { title, choice } = useLevelTexts()[level];
  const { name } = useSite().settings;
  const copied = useTopic("level") === "service" ? [[Eye, t.copied(name)] as const] : [];
  const next = (number?: number): ReactNode => (
    <Button look="primary" onPress={() => onAgreed({ newHolder: level, number })}>
      {t.next}
    </Button>
  );
  return (
    <Task title={title} lead={choice}>
      <Points points={[[FolderLock, t.stays], [Handshake, t.ends], [FileKey, t.stopWorking], ...copied, [Undo2, t.resumes]]} />
      {level === "custodians" ? <FreshStart>{next}</FreshStart> : next()}
    </Task>
  );
}
