import { Puzzle } from "lucide-react";
import { type ReactNode, useState } from "react";
import { useTexts } from "../page/language.js";
import { Button } from "../ui/button.js";
import { Gate } from "../ui/gate.js";
import { Notice } from "../ui/notice.js";

/**
 * The extension needs the person's permission for each server: at first, after the custodians have changed, and after the person has
 * withdrawn it. Settles when it has them all.
 */
export async function untilSitesAreAllowed(show: (screen: ReactNode) => void): Promise<void> {
  const manifest = chrome.runtime.getManifest() as chrome.runtime.ManifestV3;
  const sites = { origins: [...(manifest.host_permissions ?? []), ...(manifest.optional_host_permissions ?? [])] };
  if (!(await chrome.permissions.contains(sites))) {
    await new Promise<void>((onAllowed) => show(<AllowSites ask={() => chrome.permissions.request(sites)} onAllowed={onAllowed} />));
  }
}

function AllowSites({ ask, onAllowed }: { ask: () => Promise<boolean>; onAllowed: () => void }): ReactNode {
  const t = useTexts().allowSites;
  const [isRefused, setIsRefused] = useState(false);
  const refuse = (): void => setIsRefused(true);
  return (
    <Gate icon={Puzzle} title={t.title} lead={t.lead}>
      {isRefused && <Notice tone="warning">{t.refused}</Notice>}
      <Button autoFocus look="primary" onPress={() => void ask().then((isAllowed) => (isAllowed ? onAllowed() : refuse()), refuse)}>
        {t.allow}
      </Button>
    </Gate>
  );
}
