import type { ReactNode } from "react";
import { Screen } from "../../ui/screen.js";

export function Activity(): ReactNode {
  return <Screen title="Activity">{null}</Screen>;
}
