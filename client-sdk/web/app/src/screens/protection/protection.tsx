import type { ReactNode } from "react";
import { Screen } from "../../ui/screen.js";

export function Protection(): ReactNode {
  return <Screen title="Protection">{null}</Screen>;
}
