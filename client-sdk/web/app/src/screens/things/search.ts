/** Tells facts from files, and compares names. Pure. */
import type { VaultItem } from "@custodian/client/vault";
import { essenceOf } from "../../parts/things/content.js";

export function isFact({ card }: VaultItem): boolean {
  return card.file === undefined && essenceOf(card.type) === "text/plain";
}

/** A text without its letter case and accents. */
export function folded(text: string): string {
  return text.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase().replaceAll("ß", "ss");
}
