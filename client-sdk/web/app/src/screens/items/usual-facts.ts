import { Cake, House, Landmark, type LucideIcon, Mail, Phone, UserRound } from "lucide-react";
import type { ByLanguage } from "../../texts/languages.js";
import { folded } from "./search.js";

export interface UsualFact {
  readonly name: ByLanguage<string>;
  readonly icon: LucideIcon;
  readonly input: "text" | "lines" | "date" | "email" | "tel";
}

export const USUAL_FACTS: readonly UsualFact[] = [
  { name: { en: "Full name", de: "Vollständiger Name" }, icon: UserRound, input: "text" },
  { name: { en: "Date of birth", de: "Geburtsdatum" }, icon: Cake, input: "date" },
  { name: { en: "Address", de: "Anschrift" }, icon: House, input: "lines" },
  { name: { en: "Email address", de: "E-Mail-Adresse" }, icon: Mail, input: "email" },
  { name: { en: "Phone number", de: "Telefonnummer" }, icon: Phone, input: "tel" },
  { name: { en: "Bank account", de: "Bankverbindung" }, icon: Landmark, input: "lines" },
];

const BY_NAME = new Map(USUAL_FACTS.flatMap((fact) => Object.values(fact.name).map((name) => [folded(name), fact])));

/** The name may be in any language. */
export function usualFact(name: string): UsualFact | undefined {
  return BY_NAME.get(folded(name.trim()));
}
