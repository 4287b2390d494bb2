import type { VaultItem } from "@custodian/client/vault";
import type { ReactNode } from "react";
import { useTexts } from "../../page/language.js";
import { extraFileNameOf, ownNameOf } from "./kinds.js";

/** Shows the names that a reader sees and the owner may not expect: the title from before a renaming, and the name of the file. */
export function ReadersName({ item }: { item: VaultItem }): ReactNode {
  const t = useTexts().folders;
  const { card } = item;
  return (
    <>
      <Name label={t.readersName} name={ownNameOf(item) === card.name ? undefined : card.name} />
      <Name label={t.readersFile} name={extraFileNameOf(card)} />
    </>
  );
}

function Name({ label, name }: { label: string; name: string | undefined }): ReactNode {
  return (
    name && (
      <p className="muted small">
        {label} <bdi>{name}</bdi>
      </p>
    )
  );
}
