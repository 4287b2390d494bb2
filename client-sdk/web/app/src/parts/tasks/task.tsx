import type { ReactNode } from "react";
import { useTexts } from "../../page/language.js";
import { go } from "../../page/route.js";
import { Screen } from "../../ui/screen.js";
import "./task.css";

interface TopicProps {
  readonly title: string;
  readonly lead?: string | undefined;
  readonly children: ReactNode;
}

/** A screen below "Protection". */
export function Topic(props: TopicProps): ReactNode {
  return <Screen {...props} back={{ href: "#/protection", label: useTexts().task.back }} />;
}

/** A screen below "Protection", with one card. */
export function Task({ title, lead, children }: TopicProps): ReactNode {
  return (
    <div className="task">
      <Topic title={title} lead={lead}>
        <div className="card stack task">{children}</div>
      </Topic>
    </div>
  );
}

export function leaveTask(): void {
  go("/protection", { replace: true });
}
