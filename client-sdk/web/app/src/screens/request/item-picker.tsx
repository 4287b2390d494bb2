import type { VaultItem } from "@custodian/client/vault";
import { type ReactNode, useMemo, useState } from "react";
import { Button as AriaButton } from "react-aria-components";
import { useFormats } from "../../page/formats.js";
import { useTexts } from "../../page/language.js";
import { lettersOf, ownNameOf } from "../../parts/sharing/kinds.js";
import { Button } from "../../ui/button.js";
import { Dialog } from "../../ui/dialog.js";
import { Field } from "../../ui/fields.js";

const MOST_SHOWN = 30;

interface ItemPickerProps {
  readonly title: string;
  readonly items: readonly (VaultItem & { folder?: string })[];
  readonly onPick: (item: VaultItem) => void;
  readonly onClose: () => void;
}

export function ItemPicker({ title, items, onPick, onClose }: ItemPickerProps): ReactNode {
  const t = useTexts().itemPicker;
  const formats = useFormats();
  const [search, setSearch] = useState("");
  const names = useMemo(() => items.map((item) => lettersOf(ownNameOf(item) + (item.card.file ?? ""))), [items]);
  const wanted = lettersOf(search);
  const found = items.filter((_, at) => names[at]?.includes(wanted));
  return (
    <Dialog title={<bdi>{title}</bdi>} onClose={onClose}>
      <Field label={t.search} type="search" value={search} onChange={setSearch} />
      <ul className="card rows picker" hidden={found.length === 0}>
        {found.slice(0, MOST_SHOWN).map((item) => (
          <li key={item.id}>
            <AriaButton className="row" onPress={() => onPick(item)}>
              <span className="words">
                <bdi>{ownNameOf(item) || "?"}</bdi>
                <span className="muted small">
                  {item.folder && (
                    <>
                      <bdi>{item.folder}</bdi> ·{" "}
                    </>
                  )}
                  {formats.date(item.changed)}
                  {item.card.file && ` · ${formats.size(item.size)}`}
                </span>
              </span>
            </AriaButton>
          </li>
        ))}
      </ul>
      <p className="muted small" role="status">
        {found.length === 0 ? t.none : found.length > MOST_SHOWN && t.more}
      </p>
      <div className="actions footer">
        <Button onPress={onClose}>{t.cancel}</Button>
      </div>
    </Dialog>
  );
}
