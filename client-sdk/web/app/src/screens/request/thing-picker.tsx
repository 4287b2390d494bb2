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

interface ThingPickerProps {
  readonly title: string;
  readonly things: readonly (VaultItem & { folder?: string })[];
  readonly onPick: (thing: VaultItem) => void;
  readonly onClose: () => void;
}

export function ThingPicker({ title, things, onPick, onClose }: ThingPickerProps): ReactNode {
  const t = useTexts().thingPicker;
  const formats = useFormats();
  const [search, setSearch] = useState("");
  const names = useMemo(() => things.map((thing) => lettersOf(ownNameOf(thing) + (thing.card.file ?? ""))), [things]);
  const wanted = lettersOf(search);
  const found = things.filter((_, at) => names[at]?.includes(wanted));
  return (
    <Dialog title={<bdi>{title}</bdi>} onClose={onClose}>
      <Field label={t.search} type="search" value={search} onChange={setSearch} />
      <ul className="card rows picker" hidden={found.length === 0}>
        {found.slice(0, MOST_SHOWN).map((thing) => (
          <li key={thing.id}>
            <AriaButton className="row" onPress={() => onPick(thing)}>
              <span className="words">
                <bdi>{ownNameOf(thing) || "?"}</bdi>
                <span className="muted small">
                  {thing.folder && (
                    <>
                      <bdi>{thing.folder}</bdi> ·{" "}
                    </>
                  )}
                  {formats.date(thing.changed)}
                  {thing.card.file && ` · ${formats.size(thing.size)}`}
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
