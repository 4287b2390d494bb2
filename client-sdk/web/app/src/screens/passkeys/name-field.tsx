import type { ReactNode } from "react";
import { texts } from "../../page/language.js";
import { Field } from "../../ui/fields.js";

const useTexts = texts({
  en: { label: "Name of the passkey", hint: "Such as “My phone”. The service can read this name." },
  de: { label: "Name des Passkeys", hint: "Etwa „Mein Handy“. Der Dienst kann diesen Namen lesen." },
});

export function NameField(props: { value: string; onChange: (name: string) => void; autoFocus?: boolean }): ReactNode {
  const t = useTexts();
  return <Field label={t.label} hint={t.hint} maxLength={100} {...props} />;
}
