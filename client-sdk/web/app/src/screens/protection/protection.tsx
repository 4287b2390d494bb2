import type { ReactNode } from "react";
import { engine, useTopic } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useRoute } from "../../page/route.js";
import { useSite } from "../../page/site.js";
import { SignOutOthers } from "../../parts/logins/lock-out.js";
import { StaySection } from "../../parts/logins/stay-choice.js";
import { AskSecret } from "../../parts/secret/ask-secret.js";
import { ChangeSecret } from "../../parts/secret/change-secret.js";
import { NewCustodians } from "../../parts/secret/custodian-banners.js";
import { leaveTask, Task } from "../../parts/tasks/task.js";
import type { Level } from "../../settings/levels.js";
import { Button, LinkButton } from "../../ui/button.js";
import { toast } from "../../ui/toast.js";
import { LeaveCustodians, Move } from "../new-key/move.js";
import { Stolen } from "../new-key/stolen.js";
import { CalendarReminder } from "./calendar-reminder.js";
import { DeleteAll } from "./delete-all.js";
import { DownloadKey } from "./download-key.js";
import { EmailScreen } from "./email-alerts.js";
import { ExportAll } from "./export-all.js";
import { ExtensionSection } from "./extension.js";
import { ImportAll } from "./import-all.js";
import { LevelScreen } from "./level.js";
import { Overview } from "./overview.js";
import { AddPasskey } from "./passkeys/add.js";
import { ForgotSecret, PractiseSecret } from "./passkeys/practice.js";
import { PasskeyScreen } from "./passkeys/list.js";
import "./protection.css";
import { SheetList } from "./sheets/list.js";
import { MakeSheet } from "./sheets/make.js";

/** The tasks that make no sense at a level. */
const LACKING: Record<Level, readonly string[]> = {
  service: ["secret", "renew", "leave", "practise", "calendar", "forgot", "lost-file", "passkeys"],
  custodians: ["leave", "lost-file"],
  own: ["secret", "renew", "spare", "practise", "calendar"],
};

export function Protection(): ReactNode {
  const { protection: t, lockOut, importAll, practice } = useTexts();
  const [, route = ""] = useRoute();
  const withoutCustodians = useSite().settings.custodians ? [] : ["sheets", "new-sheet"];
  const task = [...LACKING[useTopic("level")], ...withoutCustodians].includes(route) ? "" : route;

  function end(message: string): void {
    toast(message);
    leaveTask();
  }
  function endSpare(): void {
    // The note only chooses the reminder's words, so its failure is not worth a message.
    engine()
      .safety.noteSpareKey()
      .catch(() => undefined);
    end(t.downloaded);
  }
  async function renew(secret: string): Promise<void> {
    await engine().key.renew(secret);
    end(t.renewed);
  }
  switch (task) {
    case "secret":
      return (
        <Task key={task} title={t.secret} lead={t.secretWhy}>
          <ChangeSecret onDone={leaveTask} />
        </Task>
      );
    case "spare":
      return (
        <Task key={task} title={t.spare} lead={t.spareWhy}>
          <DownloadKey onDone={endSpare} />
        </Task>
      );
    case "renew":
      return (
        <Task key={task} title={t.renew} lead={t.renewWhy}>
          <NewCustodians />
          <AskSecret label={t.renew} onSecret={renew} />
          <LinkButton look="quiet" href="#/protection/forgot">
            {practice.forgot}
          </LinkButton>
        </Task>
      );
    case "export":
      return (
        <Task key={task} title={t.export} lead={t.exportWhy}>
          <ExportAll />
        </Task>
      );
    case "import":
      return (
        <Task key={task} title={importAll.title} lead={importAll.why}>
          <ImportAll />
        </Task>
      );
    case "delete":
      return (
        <Task key={task} title={t.delete}>
          <DeleteAll />
        </Task>
      );
    case "stolen":
      return <Stolen key={task} />;
    case "lost-file":
      return <Stolen key={task} isFileLost />;
    case "others":
      return (
        <Task key={task} title={lockOut.others} lead={lockOut.othersWhy}>
          <SignOutOthers afterwards={<Button onPress={leaveTask}>{lockOut.done}</Button>} />
        </Task>
      );
    case "key":
      return <LevelScreen />;
    case "passkeys":
      return <PasskeyScreen />;
    case "browser":
      return (
        <Task key={task} title={t.browser}>
          <StaySection />
          <ExtensionSection />
        </Task>
      );
    case "calendar":
      return <CalendarReminder />;
    case "email":
      return <EmailScreen />;
    case "sheets":
      return <SheetList />;
    case "new-sheet":
      return <MakeSheet />;
    case "move":
      return <Move />;
    case "leave":
      return <LeaveCustodians />;
    case "passkey":
      return <AddPasskey />;
    case "practise":
      return <PractiseSecret />;
    case "forgot":
      return <ForgotSecret />;
    default:
      return <Overview />;
  }
}
