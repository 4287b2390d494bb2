import type { ReactNode } from "react";
import { useTexts } from "../../page/language.js";
import { go } from "../../page/route.js";
import { Screen } from "../../ui/screen.js";
import "./task.css";

/** A screen below "Protection", with one card. */
export function Task({ title, lead, children }: { title: string; lead?: string; children: ReactNode }): ReactNode {
  return (
    <div className="task">
      <Screen title={title} lead={lead} back={{ href: "#/protection", label: useTexts().task.back }}>
        <div className="card stack task">{children}</div>
      </Screen>
    </div>
  );
}

export function leaveTask(): void {
  go("/protection", { replace: true });
}
