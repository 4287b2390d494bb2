import type { VaultItem } from "@custodian/client/vault";
import type { ReactNode } from "react";
import { engine } from "../../page/engine.js";
import { useFormats } from "../../page/formats.js";
import { useTexts } from "../../page/language.js";
import { useOnce } from "../../page/work.js";
import { ownNameOf } from "../../parts/sharing/kinds.js";
import { ReadersName } from "../../parts/sharing/readers-name.js";
import { dayOf } from "../../parts/items/content.js";
import { readText } from "../../parts/items/text.js";
import type { Choice } from "./draft.js";

/** In bytes. A longer text is shown by its name, like a file. */
const LONGEST_SHOWN = 1000;

/** Shows what the business would get. */
export function ChosenAnswer({ choice }: { choice: Exclude<Choice, { from: "typing" }> }): ReactNode {
  const t = useTexts().chosenItem;
  const { size } = useFormats();
  if (choice.from === "file") {
    return <Lines value={choice.file.name} detail={size(choice.file.size)} />;
  }
  const { item } = choice;
  const { name, file, type } = item.card;
  const source = (
    <>
      {t.fromItems}: <bdi>{ownNameOf(item)}</bdi>
      <ReadersName item={item} />
    </>
  );
  return !file && type.startsWith("text/plain") && item.size <= LONGEST_SHOWN ? (
    <Fact item={item} source={source} />
  ) : (
    <Lines
      value={file ?? name}
      detail={
        <>
          {size(item.size)} · {source}
        </>
      }
    />
  );
}

function Fact({ item, source }: { item: VaultItem; source: ReactNode }): ReactNode {
  const { id, version, card } = item;
  const formats = useFormats();
  const read = async (): Promise<string> => (await readText(await engine().items.read(id, version))) ?? card.name;
  const { data, problem } = useOnce(read, `${id} ${version}`);
  const text = data ?? (problem ? card.name : "…");
  const day = dayOf(text);
  return <Lines value={day ? formats.date(day) : text} detail={source} />;
}

function Lines({ value, detail }: { value: string; detail: ReactNode }): ReactNode {
  return (
    <div className="chosen">
      <bdi>{value}</bdi>
      <div className="muted small">{detail}</div>
    </div>
  );
}
