import { Lock } from "lucide-react";
import { type ReactNode, useState } from "react";
import { needsPerson } from "../../bridge/at-work.js";
import { hasUnfinishedWork, lockAllTabs, topics } from "../../page/engine.js";
import { useTexts } from "../../page/language.js";
import { signOut, useSite } from "../../page/site.js";
import { Brand, LanguageChoice } from "../../ui/brand.js";
import { Button } from "../../ui/button.js";
import { FormDialog } from "../../ui/dialog.js";
import { FinishingNotice } from "../../ui/finishing-notice.js";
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
        <FinishingNotice />
        <WithListing isWanted={place === "things"}>{children}</WithListing>
      </main>
      <footer>
        <bdi>{user?.name}</bdi>
        <HelpLink />
        <LanguageChoice />
        <LeaveButton way="signOut" mustAsk={hasUnfinishedWork} onLeave={() => signOut(login)} />
      </footer>
    </div>
  );
}

/** Running uploads go on after a lock. So it asks only about files that wait for the network or the person, and about work with the key. */
export function LockButton({ onLock }: { onLock: () => void }): ReactNode {
  function mustAsk(): boolean {
    const { keyWork = 0, transfers } = topics.get();
    const unkept = transfers?.open.filter(({ isUpload, isKept }) => isUpload && !isKept) ?? [];
    return keyWork > 0 || unkept.some((file) => transfers?.hold ?? needsPerson(file));
  }
  return <LeaveButton way="lock" mustAsk={mustAsk} onLeave={onLock} />;
}

function LeaveButton({ way, mustAsk, onLeave }: { way: "lock" | "signOut"; mustAsk: () => boolean; onLeave: () => unknown }): ReactNode {
  const t = useTexts().frame;
  const [isAsking, setIsAsking] = useState(false);
  const leave = async (): Promise<unknown> => Promise.resolve().then(onLeave);
  return (
    <>
      <Button {...(way === "lock" ? { icon: Lock } : { look: "quiet" })} onPress={() => (mustAsk() ? setIsAsking(true) : onLeave())}>
        {t[way]}
      </Button>
      {isAsking && (
        <FormDialog title={t.unfinished} action={t.anyway[way]} onSubmit={leave} onClose={() => setIsAsking(false)}>
          <p>{t.drops[way]}</p>
        </FormDialog>
      )}
    </>
  );
}
