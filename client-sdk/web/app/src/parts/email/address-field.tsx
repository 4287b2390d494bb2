import { type ReactNode, useState } from "react";
import { ProblemError } from "../../bridge/problem.js";
import { engine } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { Field } from "../../ui/fields.js";
import type { Addresses } from "./use-addresses.js";

/** The field for a new address, and the work of its form. If the text is no address, the field says so, and the work ends as cancelled. */
export function useAddressField({ change }: Pick<Addresses, "change">): { field: ReactNode; add: () => Promise<void> } {
  const t = useTexts().email;
  const [typed, setTyped] = useState("");
  const [refused, setRefused] = useState<string>();
  return {
    field: (
      <Field
        autoFocus
        label={t.address}
        hint={t.advice}
        mistake={typed === refused ? t.mistake : undefined}
        inputMode="email"
        autoComplete="email"
        value={typed}
        onChange={setTyped}
      />
    ),
    async add() {
      const address = await engine().emailAlerts.parse(typed);
      if (address === undefined) {
        setRefused(typed);
        throw ProblemError.of("cancelled");
      }
      await change({ add: [address] });
    },
  };
}
