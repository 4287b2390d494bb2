import { LoaderCircle, type LucideIcon } from "lucide-react";
import type { AnchorHTMLAttributes, ReactNode } from "react";
import { Button as AriaButton, type ButtonProps } from "react-aria-components";

interface Look {
  /** A screen has at most one button that is `primary` or `danger`. Default `plain`. */
  readonly look?: "primary" | "danger" | "plain" | "quiet";
  readonly icon?: LucideIcon;
  /** A button without words needs an `aria-label`. */
  readonly children?: ReactNode;
}

type Behaviour = Omit<ButtonProps, "children" | "className">;

/** A pending button keeps the focus. The library's own `isPending` would leave an announcement that names a button which is gone. */
export function Button({ look = "plain", icon: Icon, children, isPending, onPress, ...behaviour }: Look & Behaviour): ReactNode {
  return (
    <AriaButton
      className={`button ${look}`}
      aria-disabled={isPending || undefined}
      onPress={isPending ? undefined : onPress}
      {...behaviour}
    >
      {isPending ? <LoaderCircle className="spinner" /> : Icon && <Icon />}
      {children}
    </AriaButton>
  );
}

export function IconButton({ icon: Icon, label, ...behaviour }: { icon: LucideIcon; label: string } & Behaviour): ReactNode {
  return (
    <AriaButton className="button icon" aria-label={label} {...behaviour}>
      <Icon />
    </AriaButton>
  );
}

/** A link that looks like a button. */
export function LinkButton({
  look = "plain",
  icon: Icon,
  children,
  className = "",
  ...link
}: Look & AnchorHTMLAttributes<HTMLElement>): ReactNode {
  return (
    <a className={`button ${look} ${className}`} {...link}>
      {Icon && <Icon />}
      {children}
    </a>
  );
}
