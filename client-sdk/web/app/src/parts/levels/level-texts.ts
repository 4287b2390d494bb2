import { Building2, FileKey, Landmark, type LucideIcon } from "lucide-react";
import { useTexts } from "../../page/language.js";
import { useSite } from "../../page/site.js";
import type { Level } from "../../settings/levels.js";
import type { LevelTexts } from "../../texts/shapes.js";

export const LEVEL_ICONS: Record<Level, LucideIcon> = { service: Building2, custodians: Landmark, own: FileKey };

export function useLevelTexts(): Record<Level, LevelTexts> {
  return useTexts().levels(useSite().settings.name);
}
