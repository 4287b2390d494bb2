/** Decides what an import stores (export.md, section 5). A card is a text here, which is equal for versions that are the same. */
import type { Card } from "../vault/formats/attribute.js";

export interface HeldAttribute {
  /** The oldest first. */
  readonly cards: readonly string[];
  readonly isTrashed: boolean;
}

export interface Step<Held> {
  /** The attribute of the account that answers for this one. Undefined for a new attribute. */
  readonly into: Held | undefined;
  /** How many versions at the beginning are not stored. */
  readonly known: number;
}

export function samenessOf({ name, type, file = "", size, changed }: Card): string {
  return JSON.stringify([name, type, file, size, changed]);
}

/**
 * Gives a function that decides for one attribute of the list after the other. It takes their cards, the oldest first.
 * @param held The attributes of the account.
 */
export function planner<Held extends HeldAttribute>(held: readonly Held[]): (cards: readonly string[]) => Step<Held> {
  const holders = new Map(held.flatMap(({ cards }) => cards.map((card) => [card, new Set<Held>()] as const)));
  held.forEach((attribute) => attribute.cards.forEach((card) => holders.get(card)?.add(attribute)));
  return (cards) => {
    const known = cards.findLastIndex((card) => holders.get(card)?.size) + 1;
    const last = cards[known - 1] ?? "";
    const candidates = [...(holders.get(last) ?? [])];
    const open = candidates.find((attribute) => !attribute.isTrashed && attribute.cards.at(-1) === last);
    const found = open ?? candidates[0];
    found?.cards.forEach((card) => holders.get(card)?.delete(found));
    return { into: known === cards.length ? found : open, known };
  };
}
