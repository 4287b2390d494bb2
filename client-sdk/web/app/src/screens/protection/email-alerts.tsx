import type { ReactNode } from "react";
import { useTexts } from "../../page/language.js";
import { AddressList } from "../../parts/email/address-list.js";
import { useAddresses } from "../../parts/email/use-addresses.js";
import { Task } from "../../parts/tasks/task.js";
import { Loaded } from "../../ui/problem-notice.js";
import { Section } from "../../ui/screen.js";

/** A part of "Protection". It is left out if the servers tell nobody. */
export function EmailSection(): ReactNode {
  const t = useTexts().email;
  const addresses = useAddresses();
  const { data: view } = addresses;
  return (
    view?.isOffered && (
      <Section title={t.title}>
        <p className="muted">{t.why}</p>
        <AddressList addresses={addresses} view={view} />
      </Section>
    )
  );
}

/** The same on a screen of its own, to which other screens point. */
export function EmailTask(): ReactNode {
  const t = useTexts().email;
  const addresses = useAddresses();
  return (
    <Task title={t.title} lead={t.why}>
      <Loaded query={addresses}>{(view) => <AddressList addresses={addresses} view={view} />}</Loaded>
    </Task>
  );
}
