import { Building2, FileKey, Landmark, type LucideIcon } from "lucide-react";
import { useFormats } from "../../page/formats.js";
import { useTexts } from "../../page/language.js";
import { useSite } from "../../page/site.js";
import type { Level } from "../../settings/levels.js";
import type { LevelTexts } from "../../texts/shapes.js";

export const LEVEL_ICONS: Record<Level, LucideIcon> = { service: Building2, custodians: Landmark, own: FileKey };

export function useLevelTexts(): Record<Level, LevelTexts> {
  const { name, custodians } = useSite().settings;
  // The worker has checked the set before a screen speaks of levels.
  const nodes = (custodians?.nodes ?? []) as readonly { operator: string; retired?: boolean }[];
  const operators = new Set(nodes.filter(({ retired }) => !retired).map(({ operator }) => operator));
  return useTexts().levels(name, useFormats().list([...operators]));
}
