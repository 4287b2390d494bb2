import { type ReactNode, useEffect, useState, useSyncExternalStore } from "react";
import { useTopic } from "../../page/engine.js";
import { lockReason, useAutomaticLock, useLeaveWarning } from "../../page/guards.js";
import { linkedCode } from "../../page/sheet-route.js";
import { CodeForm } from "./code-form.js";
import { BareKey, ChooseSecret, OpensNothing, OwnKey } from "./opened.js";
import { NoPass, VaultFails } from "./saving-key.js";
import "./sheet-holder.css";
import { Idle, Ready, Stopped, Waiting } from "./status.js";

export { SaveKey } from "./saving-key.js";

/** The way of somebody who has the code of a recovery sheet. The children show the vault, once the sheet has opened it. */
export function SheetHolder({ children }: { children: ReactNode }): ReactNode {
  const sheet = useTopic("heldSheet");
  const linked = useSyncExternalStore(linkedCode.subscribe, linkedCode.get);
  const [wasOfUse, setWasOfUse] = useState(false);
  const isOfUse = sheet !== undefined && !["deleted", "wornOut", "damaged"].includes(sheet.name);
  if (sheet && isOfUse !== wasOfUse) {
    setWasOfUse(isOfUse);
  }
  // A page that waits gives a passer-by nothing, and it must keep the code to notice the end of the wait.
  useAutomaticLock(sheet !== undefined && (sheet.name !== "waiting" || sheet.canOpen));
  useEffect(() => sheet && lockReason.set(undefined), [sheet]);
  useLeaveWarning();
  switch (sheet?.name) {
    case undefined:
      return <CodeForm key={linked} linked={linked} hasLocked={wasOfUse} />;
    case "idle":
      return sheet.canOpen ? <Ready sheet={sheet} /> : <Idle sheet={sheet} />;
    case "waiting":
    case "open":
      return sheet.canOpen ? <Ready sheet={sheet} /> : <Waiting sheet={sheet} />;
    case "stopped":
      return <Stopped sheet={sheet} />;
    case "deleted":
    case "wornOut":
    case "damaged":
      return <OpensNothing reason={sheet.name} />;
    case "noPass":
      return <NoPass login={sheet.login} />;
    case "vaultFails":
      return <VaultFails problem={sheet.problem} />;
    case "own":
      return sheet.level === "custodians" ? <ChooseSecret /> : <OwnKey level={sheet.level} />;
    case "key":
      return <BareKey />;
    case "reading":
      return children;
  }
}
