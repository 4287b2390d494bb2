import { PackageOpen } from "lucide-react";
import type { ReactNode } from "react";
import { engine } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { useSite } from "../../page/site.js";
import { useAction } from "../../page/work.js";
import { Button, LinkButton } from "../../ui/button.js";
import { Gate } from "../../ui/gate.js";

/** The key is back, and has no vault. Only the person knows whether there should be one. */
export function NoVault(): ReactNode {
  const t = useTexts().noVault;
  const [title, lead] = useTexts().problems["vault.missing"];
  const { help } = useSite().settings;
  const { run, isRunning } = useAction();
  return (
    <Gate icon={PackageOpen} title={title} lead={lead}>
      <Button look="primary" isPending={isRunning} onPress={() => run(() => engine().entrance.open("believeVault"))}>
        {t.begin}
      </Button>
      {help && (
        <LinkButton href={help} target="_blank" rel="noreferrer">
          {t.help}
        </LinkButton>
      )}
      <Button look="quiet" isDisabled={isRunning} onPress={() => run(() => engine().entrance.open("openVault"))}>
        {t.retry}
      </Button>
    </Gate>
  );
}
