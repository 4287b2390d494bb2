import type { ReactNode } from "react";
import { engine } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { KeyFileChoice } from "./key-file-choice.js";

/** A key file needs neither the custodians nor the service. */
export function KeyFileInstead(): ReactNode {
  return <KeyFileChoice label={useTexts().waysIn.instead} onFile={(file) => engine().waysIn.openWithFile(file)} />;
}
