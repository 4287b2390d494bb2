import type { LucideIcon } from "lucide-react";
import { createContext, type ReactNode, use, useSyncExternalStore } from "react";
import { lockReason } from "../page/guards.js";
import { useBuiltInTexts } from "../page/language.js";
import { signOut, SiteContext } from "../page/site.js";
import { Brand, LanguageChoice } from "./brand.js";
import { Button } from "./button.js";
import { FinishingNotice } from "./finishing-notice.js";
import { HelpLink } from "./help-link.js";
import type { Tone } from "./notice.js";
import { Title } from "./title.js";

/** Banners that every gate inside shows above its heading. */
export const GateBanners = createContext<ReactNode>(null);

/** Another way on, which every gate inside shows at its end. */
export const GateEnd = createContext<ReactNode>(null);

interface GateProps {
  readonly icon?: LucideIcon;
  readonly tone?: Tone;
  /** It is also the title of the tab, so it must name nothing of the person's. */
  readonly title: string;
  /** Takes the place of the title on the screen. */
  readonly heading?: ReactNode;
  readonly lead?: ReactNode;
  readonly isWide?: boolean;
  /** Signing out would drop the key, so the gate does not offer it. */
  readonly hasOnlyKey?: boolean;
  readonly children?: ReactNode;
}

/** A whole page with one decision, and no navigation. */
export function Gate({ icon: Icon, tone, title, heading, lead, isWide = false, hasOnlyKey = false, children }: GateProps): ReactNode {
  const t = useBuiltInTexts().gate;
  const site = use(SiteContext);
  const reason = useSyncExternalStore(lockReason.subscribe, lockReason.get);
  return (
    <div className="gate">
      <header>
        <Brand />
        <LanguageChoice />
      </header>
      <main className={`card stack ${isWide ? "wide" : ""}`}>
        {use(GateBanners)}
        <FinishingNotice />
        {Icon && (
          <span className={`tile large ${tone ?? ""}`}>
            <Icon />
          </span>
        )}
        <div>
          <Title tab={title} why={reason && t.locked[reason]}>
            {heading}
          </Title>
          {reason && <p>{t.locked[reason]}</p>}
          {lead && <p className="muted">{lead}</p>}
        </div>
        {children}
        {use(GateEnd)}
      </main>
      <footer>
        {site?.user && !hasOnlyKey && (
          <>
            <span>
              {t.signedInAs} <bdi>{site.user.name}</bdi>
            </span>
            <Button look="quiet" onPress={() => void signOut(site.login)}>
              {t.signOut}
            </Button>
          </>
        )}
        <HelpLink />
      </footer>
    </div>
  );
}

/** A few short statements, each with an icon. */
export function Points({ points }: { points: readonly (readonly [LucideIcon, string])[] }): ReactNode {
  return (
    <ul className="points">
      {points.map(([Icon, text]) => (
        <li key={text}>
          <Icon />
          {text}
        </li>
      ))}
    </ul>
  );
}
