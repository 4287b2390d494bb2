import { type ReactNode, useState } from "react";
import { useRoute } from "../../page/route.js";
import { Overview } from "./overview.js";
import { ThingPage } from "./thing.js";
import "./things.css";

/** The list, or one thing. Back in the list, the person finds their search and their place again. */
export function Things(): ReactNode {
  const [, id] = useRoute();
  const [search, setSearch] = useState("");
  const [lastOpened, setLastOpened] = useState(id);
  if (id && id !== lastOpened) {
    setLastOpened(id);
  }
  return id ? <ThingPage key={id} id={id} /> : <Overview search={search} onSearch={setSearch} lastOpened={lastOpened} />;
}
