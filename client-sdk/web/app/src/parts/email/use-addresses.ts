import type { AddressChange } from "@custodian/client/custody";
import { useState } from "react";
import type { EmailView } from "../../engine/protection/email-view.js";
import { engine } from "../../page/engine.js";
import { useLanguage } from "../../page/language.js";
import { type Query, useOnce } from "../../page/work.js";

export interface Addresses extends Query<EmailView> {
  /** The change whose result `data` is. */
  readonly lastChange: AddressChange | undefined;
  /** New addresses get their mails in the language that the page shows. */
  readonly change: (change: AddressChange) => Promise<void>;
}

/** The person's addresses for email alerts, as the servers showed them last. */
export function useAddresses(): Addresses {
  const query = useOnce(() => engine().emailAlerts.read());
  const language = useLanguage();
  const [last, setLast] = useState<{ change: AddressChange; view: EmailView }>();
  return {
    ...query,
    data: last?.view ?? query.data,
    lastChange: last?.change,
    change: async (change) => setLast({ change, view: await engine().emailAlerts.change({ ...change, language }) }),
  };
}
