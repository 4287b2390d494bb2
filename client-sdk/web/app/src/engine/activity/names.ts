/** Finds who and what the events about shares refer to. The log itself has only ids. Pure. */
import type { SharedItem, VaultHistoryEvent, VaultShare } from "@custodian/client/vault";
import { agreedNameOf } from "../sharing/agreed-name.js";
import { accountOf } from "../sharing/naming.js";
import { type AgreedItem, agreedItemOf, type Reader, readersAmong } from "../sharing/record.js";

export interface Names {
  /** The contact or business on the other side. */
  readonly other?: Reader;
  readonly agreed?: AgreedItem;
}

export function namesOf(
  events: readonly VaultHistoryEvent[],
  given: readonly VaultShare[],
  received: readonly SharedItem[],
): Map<VaultHistoryEvent, Names> {
  const [readerOf, byId] = [readersAmong(given), new Map(given.map((share) => [share.id, share]))];
  function ofGiven({ grants, other }: VaultHistoryEvent): Names {
    const share = grants.map((id) => byId.get(id)).find(Boolean);
    return share ? { other: readerOf(share), agreed: agreedItemOf(share) } : { other: other?.name ? { name: other.name } : undefined };
  }
  return new Map(events.map((event) => [event, event.isOwnReading ? ofReceived(event, received) : ofGiven(event)]));
}

/** Owners choose the ids of their items. If two owners have shared the same id, the reading gets neither name. */
function ofReceived({ attribute, version }: VaultHistoryEvent, received: readonly SharedItem[]): Names {
  const [first, ...others] = received.filter((item) => item.attribute === attribute && item.version === version);
  if (!first || others.some(({ owner }) => accountOf(owner) !== accountOf(first.owner))) {
    return {};
  }
  const name = agreedNameOf(first.consent.text);
  return { other: { name: first.owner.name }, agreed: name === undefined ? undefined : { name } };
}
