import type { FiledItem } from "@custodian/client/folders";
import type { VaultQuota } from "@custodian/client/vault";
import { createContext, type ReactNode, useDeferredValue, useEffect, useState } from "react";
import type { Listing } from "../../engine/items/filing.js";
import { engine } from "../../page/engine.js";
import { type Query, useQuery } from "../../page/work.js";
import { Waiting } from "../../ui/progress.js";
import { isFact } from "./search.js";

/** The banners wait at most so long for the list, so that a slow vault cannot hide a warning. */
const PATIENCE_MS = 1000;

type ListingAndQuota = Listing & { room: VaultQuota | undefined };

export const ListingQuery = createContext<Query<ListingAndQuota>>({ data: undefined, problem: undefined, retry: () => undefined });

/**
 * Reads the list, and then draws its children together with it. The banners make dozens of calls. If they came first, each answer would
 * interrupt the drawing of the list.
 */
export function WithListing({ isWanted = true, children }: { isWanted?: boolean; children: ReactNode }): ReactNode {
  const newest = useQuery(async () => (isWanted ? readListing() : undefined), String(isWanted));
  const [isDue, setIsDue] = useState(false);
  if (!isDue && (!isWanted || newest.data || newest.problem)) {
    setIsDue(true);
  }
  useEffect(() => {
    const timer = isDue ? undefined : setTimeout(() => setIsDue(true), PATIENCE_MS);
    return () => clearTimeout(timer);
  }, [isDue]);
  // React draws deferred values in steps, with frames between them.
  const [isDrawn, data] = [useDeferredValue(isDue, false), useDeferredValue(newest.data)];
  return <ListingQuery value={{ ...newest, data }}>{isDrawn ? children : <Waiting />}</ListingQuery>;
}

/** Facts come before files, each in the order of their names. The page can draw between two slices. */
async function readListing(): Promise<ListingAndQuota> {
  const { slices, ...rest } = await engine().items.listInSlices(document.documentElement.lang);
  const [facts, files]: [FiledItem[], FiledItem[]] = [[], []];
  for (const slice of slices) {
    if (slice !== slices[0]) {
      await new Promise((resolve) => setTimeout(resolve));
    }
    for (const item of JSON.parse(slice) as FiledItem[]) {
      (isFact(item) ? facts : files).push(Object.assign(item, { changed: new Date(item.changed) }));
    }
  }
  return { ...rest, items: facts.concat(files) };
}
