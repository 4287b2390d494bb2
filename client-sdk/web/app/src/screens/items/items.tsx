import type { FiledItem } from "@custodian/client/folders";
import type { VaultQuota } from "@custodian/client/vault";
import { type ReactNode, useDeferredValue, useState } from "react";
import type { Listing } from "../../engine/items/filing.js";
import { engine } from "../../page/engine.js";
import { useRoute } from "../../page/route.js";
import { useQuery } from "../../page/work.js";
import type { Order } from "./entries.js";
import { Overview } from "./overview.js";
import { ItemPage } from "./item.js";
import { Trash } from "./trash.js";
import "./items.css";
import "./folders.css";

/** A folder, the trash, or one item. Back in the list, the person finds their search and their place again. */
export function Items(): ReactNode {
  const [, place = "", folderId] = useRoute();
  const newest = useQuery(readListing);
  // React draws a deferred value in steps, with frames between them.
  const query = { ...newest, data: useDeferredValue(newest.data) };
  const [search, setSearch] = useState("");
  const [order, setOrder] = useState<Order>("name");
  const here = place === "in" ? folderId : place;
  const [way, setWay] = useState<{ here?: string; before?: string }>({ here });
  if (here !== way.here) {
    setWay({ here, before: way.here });
  }
  if (place === "trash") {
    return <Trash query={query} lastOpened={way.before} />;
  }
  return place === "" || place === "in" ? (
    <Overview key={folderId} {...{ query, folderId, search, order }} onSearch={setSearch} onOrder={setOrder} lastOpened={way.before} />
  ) : (
    <ItemPage key={place} id={place} listing={query.data} />
  );
}

/** The page can draw between two slices. */
async function readListing(): Promise<Listing & { room: VaultQuota | undefined }> {
  const { slices, ...rest } = await engine().items.listInSlices();
  const items: FiledItem[] = [];
  for (const slice of slices) {
    if (items.length > 0) {
      await new Promise((resolve) => setTimeout(resolve));
    }
    items.push(...(JSON.parse(slice) as FiledItem[]).map((item) => ({ ...item, changed: new Date(item.changed) })));
  }
  return { ...rest, items };
}
