import type { LucideIcon } from "lucide-react";
import type { ReactNode } from "react";
import { Menu as AriaMenu, MenuItem as AriaMenuItem, MenuTrigger, Popover } from "react-aria-components";
import "./menu.css";

/** A button that opens a list of actions. The children exist only while the list is open. */
export function Menu({ button, children }: { button: ReactNode; children: ReactNode }): ReactNode {
  return (
    <MenuTrigger>
      {button}
      <Popover className="menu" placement="bottom end">
        <AriaMenu>{children}</AriaMenu>
      </Popover>
    </MenuTrigger>
  );
}

interface MenuItemProps {
  readonly icon: LucideIcon;
  readonly label: string;
  readonly tone?: "danger";
  readonly onAction: () => void;
}

export function MenuItem({ icon: Icon, label, tone, onAction }: MenuItemProps): ReactNode {
  return (
    <AriaMenuItem className={tone} textValue={label} onAction={onAction}>
      <Icon />
      {label}
    </AriaMenuItem>
  );
}
