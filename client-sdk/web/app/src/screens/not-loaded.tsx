import { type ReactNode, useSyncExternalStore } from "react";
import { useCause } from "../page/causes.js";
import { useBuiltInTexts } from "../page/language.js";
import { loadAgain, notLoaded } from "../page/loading.js";
import { Button } from "../ui/button.js";
import { Notice } from "../ui/notice.js";

/** Stands above every screen, and before the first one, while the page lacks one of its files. It needs no settings. */
export function NotLoaded(): ReactNode {
  const { broken: t, problems } = useBuiltInTexts();
  const kind = useCause(useSyncExternalStore(notLoaded.subscribe, notLoaded.get))?.kind;
  const [title, nextStep] = problems[kind === "newVersion" || kind === "portal" ? kind : "notLoaded"];
  const button =
    kind === "newVersion" ? <Button onPress={() => location.reload()}>{t.reload}</Button> : <Button onPress={loadAgain}>{t.retry}</Button>;
  return (
    kind && (
      <div className="not-loaded" data-react-aria-top-layer>
        <Notice tone="danger" title={title} actions={button}>
          {nextStep}
        </Notice>
      </div>
    )
  );
}
