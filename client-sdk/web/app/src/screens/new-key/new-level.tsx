import { Eye, FileKey, FileLock, FolderLock, Handshake, Undo2, UserCheck } from "lucide-react";
import type { ReactNode } from "react";
import type { WalkRequest } from "../../bridge/walk.js";
import { engine, useTopic } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useSite } from "../../page/site.js";
import { useOnce } from "../../page/work.js";
import { useLevelTexts } from "../../parts/levels/level-texts.js";
import { FreshStart } from "../../parts/secret/fresh-start.js";
import { Task } from "../../parts/tasks/task.js";
import type { Level } from "../../settings/levels.js";
import { Button } from "../../ui/button.js";
import { Points } from "../../ui/gate.js";

/** What the person must know before their key goes to another level. */
export function NewLevel({ level, onAgreed }: { level: Level; onAgreed: (wish: Omit<WalkRequest, "goal">) => void }): ReactNode {
  const t = useTexts().move;
  const { title, benefit, risks } = useLevelTexts()[level];
  const { name } = useSite().settings;
  const copied = useTopic("level") === "service" ? [[Eye, t.copied(name)] as const] : [];
  const contacts = useOnce(() => engine().contacts.list()).data?.length === 0 ? [] : [[UserCheck, t.contacts] as const];
  const next = (number?: number): ReactNode => (
    <Button look="primary" onPress={() => onAgreed({ newHolder: level, number })}>
      {t.next}
    </Button>
  );
  return (
    <Task title={title} lead={`${benefit} ${risks}`}>
      <Points
        points={[
          [FolderLock, t.stays],
          [Handshake, t.ends],
          ...contacts,
          [FileKey, t.stopWorking],
          ...copied,
          [FileLock, t.files],
          [Undo2, t.resumes],
        ]}
      />
      {level === "custodians" ? <FreshStart>{next}</FreshStart> : next()}
    </Task>
  );
}
