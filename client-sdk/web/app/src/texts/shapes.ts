/** The forms of texts that are more than one string. */
import type { ReactNode } from "react";

/** A title, and the text below it. */
export type Pair = readonly [string, string];

/** A line of the activity. It may name an item and another person. */
export type Sentence = string | ((item: ReactNode, other: ReactNode) => ReactNode);

export interface LevelTexts {
  readonly title: string;
  /** One line on why a person would choose it. */
  readonly benefit: string;
  /** Who else can open the vault, and how it can be lost. */
  readonly risks: string;
  /** It stands on every screen. */
  readonly present: string;
}

/** Gives a part of an English section its type, such as one text for each level. */
export function typed<T>(texts: T): T {
  return texts;
}
