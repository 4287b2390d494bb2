import type { ReactNode } from "react";
import { useTopic } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { AddressList } from "../../parts/email/address-list.js";
import { useAddresses } from "../../parts/email/use-addresses.js";
import { Topic } from "../../parts/tasks/task.js";
import { Loaded } from "../../ui/problem-notice.js";

export function EmailScreen(): ReactNode {
  const t = useTexts().email;
  const addresses = useAddresses();
  return (
    <Topic title={t.title} lead={t.why(useTopic("level"))}>
      <Loaded query={addresses}>{(view) => <AddressList addresses={addresses} view={view} />}</Loaded>
    </Topic>
  );
}
