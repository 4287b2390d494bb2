import type { ReactNode } from "react";
import { Gate } from "../../ui/gate.js";

export function Request(): ReactNode {
  return <Gate title="Request" />;
}
