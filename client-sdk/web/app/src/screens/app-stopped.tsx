import { CircleAlert, RefreshCw } from "lucide-react";
import { Component, type ReactNode, useState } from "react";
import { problemOf } from "../bridge/problem.js";
import { useCause } from "../page/causes.js";
import { stopEngine } from "../page/engine.js";
import { useBuiltInTexts } from "../page/language.js";
import { Button } from "../ui/button.js";
import { Gate } from "../ui/gate.js";

/** The app could not start, or could not draw a screen. It needs no settings. */
export function AppStopped({ thrown }: { thrown: unknown }): ReactNode {
  const t = useBuiltInTexts().broken;
  const [problem] = useState(() => problemOf(thrown));
  const [isOffline] = useState(!navigator.onLine);
  const isExplained = useCause(problem)?.kind === "newVersion" || isOffline;
  const [title, lead] = useBuiltInTexts().problems[isOffline ? "offline" : "newVersion"];
  return (
    <Gate {...(isExplained ? { icon: RefreshCw, title, lead } : { icon: CircleAlert, tone: "danger", title: t.title, lead: t.lead })}>
      {!isExplained && (
        <p className="code small" lang="en">
          {problem.detail}
        </p>
      )}
      <Button look="primary" onPress={() => location.reload()}>
        {t.reload}
      </Button>
    </Gate>
  );
}

/** Without this, React would leave an empty page. */
export class ErrorBoundary extends Component<{ children: ReactNode }, { thrown?: unknown }> {
  override state: { thrown?: unknown } = {};

  static getDerivedStateFromError(thrown: unknown): { thrown: unknown } {
    return { thrown };
  }

  override componentDidCatch(): void {
    stopEngine();
  }

  override render(): ReactNode {
    return this.state.thrown ? <AppStopped thrown={this.state.thrown} /> : this.props.children;
  }
}
