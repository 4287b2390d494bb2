import type { ReactNode } from "react";
import { useBuiltInTexts } from "../page/language.js";
import { LinkButton } from "./button.js";

/** The pages of docs/help, which the build puts beside the app. They open in another tab, because leaving this one locks the vault. */
export function HelpLink(): ReactNode {
  const t = useBuiltInTexts().helpLink;
  return (
    <LinkButton look="quiet" href="help/index.html" hrefLang="en" target="_blank" rel="noreferrer">
      {t.help}
    </LinkButton>
  );
}
