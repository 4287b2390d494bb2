import type { ReactNode } from "react";
import { Screen } from "../../ui/screen.js";

export function Contacts(): ReactNode {
  return <Screen title="Contacts">{null}</Screen>;
}
