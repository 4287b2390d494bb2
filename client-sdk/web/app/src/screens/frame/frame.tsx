import { Lock } from "lucide-react";
import { type ReactNode, useState } from "react";
import { lockAllTabs, unkeptFiles, useTopic } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { signOut, useSite } from "../../page/site.js";
import { Brand, LanguageChoice } from "../../ui/brand.js";
import { Button } from "../../ui/button.js";
import { FormDialog } from "../../ui/dialog.js";
import { HelpLink } from "../../ui/help-link.js";
import { WithListing } from "../items/listing.js";
import "./frame.css";
import { type Place, PLACES } from "./places.js";

/** The navigation around a screen: beside it on a desktop, and below it on a phone. */
export function Frame({ place, children }: { place: Place; children: ReactNode }): ReactNode {
  const t = useTexts().frame;
  const { login, user } = useSite();
  return (
    <div className="frame">
      <header>
        <Brand />
        <nav>
          {Object.entries(PLACES).map(([name, { icon: Icon }]) => (
            <a key={name} href={`#/${name}`} aria-current={name === place ? "page" : undefined}>
              <Icon />
              {t.places[name as Place]}
            </a>
          ))}
        </nav>
        <LockButton onLock={lockAllTabs} />
      </header>
      <main className="stack">
        <WithListing isWanted={place === "things"}>{children}</WithListing>
      </main>
      <footer>
        <bdi>{user?.name}</bdi>
        <HelpLink />
        <LanguageChoice />
        <Button look="quiet" onPress={() => void signOut(login)}>
          {t.signOut}
        </Button>
      </footer>
    </div>
  );
}

export function LockButton({ onLock }: { onLock: () => void }): ReactNode {
  const t = useTexts().frame;
  const isBusy = useTopic("busy") + unkeptFiles(useTopic("transfers")).length > 0;
  const [isAsking, setIsAsking] = useState(false);
  return (
    <>
      <Button icon={Lock} onPress={() => (isBusy ? setIsAsking(true) : onLock())}>
        {t.lock}
      </Button>
      {isAsking && (
        <FormDialog title={t.busy} action={t.lockAnyway} onSubmit={() => Promise.resolve().then(onLock)} onClose={() => setIsAsking(false)}>
          <p>{t.breaksOff}</p>
        </FormDialog>
      )}
    </>
  );
}
