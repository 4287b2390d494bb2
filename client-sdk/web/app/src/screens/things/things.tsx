import type { ReactNode } from "react";
import { Screen } from "../../ui/screen.js";

export function Things(): ReactNode {
  return <Screen title="My things">{null}</Screen>;
}
