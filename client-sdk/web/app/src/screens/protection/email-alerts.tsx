import type { ReactNode } from "react";
import { useTopic } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { AddressList } from "../../parts/email/address-list.js";
import { useAddresses } from "../../parts/email/use-addresses.js";
import { Loaded } from "../../ui/problem-notice.js";
import { Screen, Section } from "../../ui/screen.js";

/** A part of "Protection". It is left out if the servers tell nobody. */
export function EmailSection(): ReactNode {
  const t = useTexts().email;
  const addresses = useAddresses();
  const level = useTopic("level");
  const { data: view } = addresses;
  return (
    view?.isOffered && (
      <Section title={t.title}>
        <p className="muted">{t.why(level)}</p>
        <AddressList addresses={addresses} view={view} />
      </Section>
    )
  );
}

/** The same on a screen of its own, to which other screens point. */
export function EmailScreen(): ReactNode {
  const { email: t, task } = useTexts();
  const addresses = useAddresses();
  return (
    <Screen title={t.title} lead={t.why(useTopic("level"))} back={{ href: "#/protection", label: task.back }}>
      <Loaded query={addresses}>{(view) => <AddressList addresses={addresses} view={view} />}</Loaded>
    </Screen>
  );
}
