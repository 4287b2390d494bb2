import { EyeOff } from "lucide-react";
import type { ReactNode } from "react";

/** Says why there is no preview. */
export function NoPreview({ children }: { children: string }): ReactNode {
  return (
    <p className="instead muted">
      <EyeOff />
      {children}
    </p>
  );
}
