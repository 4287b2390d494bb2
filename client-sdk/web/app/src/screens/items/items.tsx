import { type ReactNode, use, useState } from "react";
import { useRoute } from "../../page/route.js";
import type { Order } from "./entries.js";
import { Overview } from "./overview.js";
import { ItemPage } from "./item.js";
import { ListingQuery } from "./listing.js";
import { Trash } from "./trash.js";
import "./items.css";
import "./folders.css";

/** A folder, the trash, or one item. Back in the list, the person finds their search and their place again. */
export function Items(): ReactNode {
  const [, place = "", folderId] = useRoute();
  const query = use(ListingQuery);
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
