import { type ReactNode, useSyncExternalStore } from "react";
import { finishing } from "../page/engine.js";
import { useBuiltInTexts } from "../page/language.js";
import { Notice } from "./notice.js";

/** It names no file, because the locked page shows it too. */
export function FinishingNotice(): ReactNode {
  const [title, nextStep] = useBuiltInTexts().gate.finishing;
  return useSyncExternalStore(finishing.subscribe, finishing.get).length > 0 && <Notice title={title}>{nextStep}</Notice>;
}
