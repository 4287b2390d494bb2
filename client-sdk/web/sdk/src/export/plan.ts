/** Decides what an import stores (export.md, section 5). A card is a text here, which is equal for versions that are the same. */
import type { Card } from "../vault/formats/item.js";

export interface HeldItem {
  /** The oldest first. */
  readonly cards: readonly string[];
  readonly isTrashed: boolean;
}

export interface Step<Held> {
  /** The item of the account that answers for this one. Undefined for a new item. */
  readonly into: Held | undefined;
  /** How many versions at the beginning are not stored. */
  readonly known: number;
}

export function samenessOf({ name, type, file = "", size, changed }: Card): string {
  return JSON.stringify([name, type, file, size, changed]);
}

/**
 * Gives a function that decides for one item of the list after the other. It takes their cards, the oldest first.
 * @param held The items of the account.
 */
export function planner<Held extends HeldItem>(held: readonly Held[]): (cards: readonly string[]) => Step<Held> {
  const itemsWithCard = new Map(held.flatMap(({ cards }) => cards.map((card) => [card, new Set<Held>()] as const)));
  held.forEach((item) => item.cards.forEach((card) => itemsWithCard.get(card)?.add(item)));
  return (cards) => {
    const known = cards.findLastIndex((card) => itemsWithCard.get(card)?.size) + 1;
    const last = cards[known - 1] ?? "";
    const candidates = [...(itemsWithCard.get(last) ?? [])];
    const open = candidates.find((item) => !item.isTrashed && item.cards.at(-1) === last);
    const found = open ?? candidates[0];
    found?.cards.forEach((card) => itemsWithCard.get(card)?.delete(found));
    return { into: known === cards.length ? found : open, known };
  };
}
