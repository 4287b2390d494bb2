import { CalendarPlus } from "lucide-react";
import type { ReactNode } from "react";
import { quarterlyCalendarOf } from "../../page/calendar.js";
import { download } from "../../page/download.js";
import { useTexts } from "../../page/language.js";
import { appAddress } from "../../page/login.js";
import { useSite } from "../../page/site.js";
import { Task } from "../../parts/tasks/task.js";
import { Button } from "../../ui/button.js";

/** The app can ask for the secret only while it is open, so people who rarely come need a reminder outside of it. */
export function CalendarReminder(): ReactNode {
  const t = useTexts().calendarReminder;
  const { settings } = useSite();

  function save(): void {
    const address = appAddress(settings);
    const uid = `practice@${new URL(address).host}`;
    download(quarterlyCalendarOf(t.event(settings.name), t.eventAdvice(address), uid, new Date()), t.file);
  }
  return (
    <Task title={t.title} lead={t.why}>
      <p>{t.how}</p>
      <Button look="primary" icon={CalendarPlus} onPress={save}>
        {t.download}
      </Button>
    </Task>
  );
}
