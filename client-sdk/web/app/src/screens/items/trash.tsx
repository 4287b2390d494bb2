import { ListChecks, Trash2, Undo2 } from "lucide-react";
import { type ReactNode, use, useMemo } from "react";
import type { Listing } from "../../engine/items/filing.js";
import { useLocale, useTexts } from "../../page/language.js";
import type { Query } from "../../page/work.js";
import { Button } from "../../ui/button.js";
import { Loaded } from "../../ui/problem-notice.js";
import { Empty, Screen } from "../../ui/screen.js";
import { sorted } from "./entries.js";
import { EntryList, SelectionBar, useSelection } from "./entry-list.js";
import { useFiling } from "./filing.js";
import { IsReadOnly, useItemLabels } from "./labels.js";

/** The item that was deleted last comes first. */
export function Trash({ query, lastOpened }: { query: Query<Listing>; lastOpened: string | undefined }): ReactNode {
  const t = useTexts().trash;
  const ofFolders = useTexts().folders;
  const [{ title, route, trashDetailOf }, locale] = [useItemLabels(), useLocale()];
  const trash = query.data?.trash;
  const items = useMemo(
    () => sorted(trash ?? [], "name", locale).sort((one, other) => other.trashed.getTime() - one.trashed.getTime()),
    [trash, locale],
  );
  const selection = useSelection(items);
  const { chosen, end } = selection;
  const filing = useFiling(query.data);
  const actions = !use(IsReadOnly) && items.length > 0 && !selection.isOn && (
    <>
      <Button icon={ListChecks} onPress={selection.begin}>
        {ofFolders.select}
      </Button>
      <Button icon={Trash2} onPress={() => filing.deleteForGood(items)}>
        {t.emptyIt}
      </Button>
    </>
  );
  return (
    <Screen title={t.title} lead={items.length > 0 && t.lead} back={{ href: route, label: title }} actions={actions}>
      {filing.shown}
      <Loaded query={query}>
        {() =>
          items.length === 0 ? (
            <Empty icon={Trash2} title={t.empty}>
              {t.emptyAdvice}
            </Empty>
          ) : (
            <div className="stack items">
              {selection.isOn && (
                <SelectionBar selection={selection}>
                  <Button
                    icon={Undo2}
                    isDisabled={chosen.length === 0}
                    isPending={filing.isRunning}
                    onPress={() => filing.restore(chosen, end)}
                  >
                    {t.restore}
                  </Button>
                  <Button icon={Trash2} isDisabled={chosen.length === 0} onPress={() => filing.deleteForGood(chosen, end)}>
                    {t.forGood}
                  </Button>
                </SelectionBar>
              )}
              <EntryList label={t.title} entries={items} selection={selection} firstFocus={lastOpened} detailOf={trashDetailOf} />
            </div>
          )
        }
      </Loaded>
    </Screen>
  );
}
