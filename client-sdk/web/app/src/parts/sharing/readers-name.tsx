import type { VaultItem } from "@custodian/client/vault";
import type { ReactNode } from "react";
import { useTexts } from "../../page/language.js";
import { ownNameOf } from "./kinds.js";

/** Says which name a reader sees, if the owner has renamed the item since its newest version. */
export function ReadersName({ item }: { item: VaultItem }): ReactNode {
  const t = useTexts().folders;
  return (
    ownNameOf(item) !== item.card.name && (
      <p className="muted small">
        {t.readersName} <bdi>{item.card.name}</bdi>
      </p>
    )
  );
}
