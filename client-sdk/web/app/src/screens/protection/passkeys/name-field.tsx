import type { ReactNode } from "react";
import { useTexts } from "../../../page/language.js";
import { Field } from "../../../ui/fields.js";

export function NameField(props: { value: string; onChange: (name: string) => void; autoFocus?: boolean }): ReactNode {
  const t = useTexts().passkeyName;
  return <Field label={t.label} hint={t.hint} maxLength={100} {...props} />;
}
