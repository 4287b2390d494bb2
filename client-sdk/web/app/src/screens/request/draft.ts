/** What the person has chosen so far. A new text or file is stored only when they agree. Pure. */
import type { RequestQuestion, VaultItem } from "@custodian/client/vault";
import { propose } from "../../parts/sharing/kinds.js";

export type Choice =
  | { readonly from: "vault"; readonly item: VaultItem }
  | { readonly from: "file"; readonly file: File }
  | { readonly from: "typing"; readonly text: string };

export interface Draft extends RequestQuestion {
  /** False for an optional question, until the person ticks it. */
  readonly isIncluded: boolean;
  readonly choice: Choice;
}

export const NO_CHOICE: Choice = { from: "typing", text: "" };

export function firstDraft(question: RequestQuestion, items: readonly VaultItem[]): Draft {
  const item = propose(question.kind, items);
  return { ...question, isIncluded: !question.isOptional, choice: item ? { from: "vault", item } : NO_CHOICE };
}

export function isMissing({ isIncluded, choice }: Draft): boolean {
  return isIncluded && choice.from === "typing" && choice.text.trim() === "";
}
