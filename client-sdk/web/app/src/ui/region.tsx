import type { ReactNode } from "react";
import { useLanguage } from "../page/language.js";
import { placeOf } from "../texts/regions.js";

/** Where a server stands. */
export function Region({ name }: { name: string }): ReactNode {
  return <bdi>{placeOf(name, useLanguage())}</bdi>;
}
