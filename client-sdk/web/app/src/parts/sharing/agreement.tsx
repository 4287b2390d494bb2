/** What sharing and answering an ask have in common: how long, and the sentence that the person agrees to. */
import type { VaultItem } from "@custodian/client/vault";
import { type ReactNode, useState } from "react";
import { useFormats } from "../../page/formats.js";
import { useTexts } from "../../page/language.js";
import { Field } from "../../ui/fields.js";
import { endAfter, endOfDay, lastMoment } from "./period.js";
import { ReadersName } from "./readers-name.js";
import { Select } from "./share-cards.js";

interface Agreement {
  /** The fields for the period, and the sentence. */
  readonly form: ReactNode;
  /** Undefined until the person has chosen everything. */
  readonly agreed: { readonly item: VaultItem; readonly until: Date; readonly sentence: string; readonly withdraw: string } | undefined;
}

/** @param now By the vault's clock. */
export function useAgreement(reader: string | undefined, item: VaultItem | undefined, now: Date): Agreement {
  const t = useTexts().agreement;
  const { date } = useFormats();
  const [period, setPeriod] = useState("30");
  const [day, setDay] = useState("");
  const until = period === "day" ? endOfDay(day, now) : endAfter(Number(period), now);
  const agreed =
    reader && item && until
      ? { item, until, sentence: t.sentence(reader, item.card.name, date(lastMoment(until))), withdraw: t.withdraw }
      : undefined;
  const form = (
    <>
      <Select label={t.howLong} value={period} onChange={setPeriod}>
        {Object.entries(t.periods).map(([value, label]) => (
          <option key={value} value={value}>
            {label}
          </option>
        ))}
      </Select>
      {period === "day" && (
        <Field label={t.lastDay} type="date" value={day} onChange={setDay} mistake={day && !until ? t.past : undefined} />
      )}
      {item && <ReadersName item={item} />}
      {agreed && <p className="share-sentence">{agreed.sentence}</p>}
    </>
  );
  return { form, agreed };
}
