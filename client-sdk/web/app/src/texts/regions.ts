/** Operators name a server's place as data centres do, such as `eu-west-1`. A person reads "Western Europe". Pure. */
import { type ByLanguage, inLanguage, type Language } from "./languages.js";

const CODE = /^(eu|us|ap|ca|sa|af|me|mx|il|nz)-((?:north|south)(?:east|west)?|east|west|central)(?:-?\d+)?$/;

/** Screens before and behind the secret need these, and Unlock must not load them. So they are in neither half of a catalogue. */
const PLACES: Readonly<Record<string, ByLanguage<string>>> = {
  "eu-west": { en: "Western Europe", de: "Westeuropa" },
  "eu-central": { en: "Central Europe", de: "Mitteleuropa" },
  "eu-north": { en: "Northern Europe", de: "Nordeuropa" },
  "eu-south": { en: "Southern Europe", de: "Südeuropa" },
  "us-east": { en: "Eastern USA", de: "Osten der USA" },
  "us-west": { en: "Western USA", de: "Westen der USA" },
  "ap-south": { en: "South Asia", de: "Südasien" },
  eu: { en: "Europe", de: "Europa" },
  us: { en: "USA" },
  ap: { en: "Asia-Pacific", de: "Asien-Pazifik" },
  ca: { en: "Canada", de: "Kanada" },
  sa: { en: "South America", de: "Südamerika" },
  af: { en: "Africa", de: "Afrika" },
  me: { en: "Middle East", de: "Naher Osten" },
  mx: { en: "Mexico", de: "Mexiko" },
  il: { en: "Israel" },
  nz: { en: "New Zealand", de: "Neuseeland" },
};

/** Any other name stays as the operator wrote it. */
export function placeOf(region: string, language: Language): string {
  const [, area = "", side = ""] = CODE.exec(region.trim().toLowerCase()) ?? [];
  const place = PLACES[`${area}-${side}`] ?? PLACES[area];
  return place ? inLanguage(place, language) : region;
}
