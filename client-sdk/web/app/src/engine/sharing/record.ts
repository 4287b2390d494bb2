/** Names the reader and the item of a share, also after the person has removed them. Pure. */
import type { VaultShare } from "@custodian/client/vault";
import { agreedNameOf } from "./agreed-name.js";
import { accountOf } from "./naming.js";

export type Reader =
  /** The person's name for a contact, a business's domain, or both. */
  | { readonly name: string; readonly isBusiness?: true }
  /** An asker may have chosen `controller`, so only `number` tells removed contacts apart. */
  | { readonly number: number; readonly controller: string | undefined };

/** The reader may have chosen these words, so a screen quotes them. For an answer to a business, it is the kind that was asked for. */
export type AgreedItem = { readonly kind: string } | { readonly name: string } | undefined;

/** The domain of each business whose request the person has answered, by its account. The newest answer decides. */
export function domainsOf(newestFirst: readonly VaultShare[]): Map<string, string> {
  return new Map(newestFirst.toReversed().flatMap(({ reader, question }) => (question ? [[accountOf(reader), question.domain]] : [])));
}

export function readersAmong(newestFirst: readonly VaultShare[]): (share: VaultShare) => Reader {
  const domains = domainsOf(newestFirst);
  const nameless = newestFirst.toReversed().flatMap(({ reader }) => (reader.name ? [] : [accountOf(reader)]));
  const removed = [...new Set(nameless)].filter((account) => !domains.has(account));
  return ({ reader, question, consent }) => {
    const domain = question?.domain ?? domains.get(accountOf(reader));
    if (domain) {
      return { name: reader.name && reader.name !== domain ? `${reader.name} (${domain})` : domain, isBusiness: true };
    }
    return reader.name ? { name: reader.name } : { number: removed.indexOf(accountOf(reader)) + 1, controller: consent?.controller };
  };
}

export function agreedItemOf({ question, consent }: VaultShare): AgreedItem {
  if (question) {
    return { kind: question.kind };
  }
  const name = agreedNameOf(consent?.text ?? "");
  return name === undefined ? undefined : { name };
}
