import type { ReactNode } from "react";
import { isRequest, useFragment, useRoute } from "../../page/route.js";
import { StayOffer } from "../../parts/logins/stay-choice.js";
import { useStayUnlocked } from "../../parts/logins/stay-unlocked.js";
import { SafetyReminder } from "../../parts/safety/card.js";
import { CustodianBanners } from "../../parts/secret/custodian-banners.js";
import { ClosingNotice } from "../../ui/closing-notice.js";
import { GateBanners } from "../../ui/gate.js";
import { Toast } from "../../ui/toast.js";
import { Request } from "../request/request.js";
import { Arrivals } from "../shared/arrivals.js";
import { Transfers } from "../items/transfers.js";
import { Banners } from "./banners.js";
import { Frame } from "./frame.js";
import { LevelLine } from "./level-line.js";
import { PasskeyBanners } from "./passkey-banners.js";
import { placeOf, PLACES } from "./places.js";
import { SecretBanner } from "./secret-banner.js";
import { SheetBanners } from "./sheet-banners.js";
import { UnfinishedBanner } from "./unfinished-banner.js";

/** Everything behind the secret. */
export function VaultScreens(): ReactNode {
  useStayUnlocked();
  const fragment = useFragment();
  const [first, second] = useRoute();
  const place = placeOf(first);
  const { screen: Shown } = PLACES[place];
  const isAtTask = place === "protection" && !["", "key", "passkeys", "browser"].includes(second ?? "");
  const banners = (
    <>
      <SheetBanners />
      {!isAtTask && <ClosingNotice download={isRequest(fragment) ? undefined : "#/protection/export"} />}
      <LevelLine href={isRequest(fragment) ? undefined : "#/protection/key"} />
      <Banners />
      <UnfinishedBanner />
      {/* A task may ask for the secret, so the banner looks again after each one. */}
      {!isAtTask && <SecretBanner />}
      {!isAtTask && <CustodianBanners />}
      <PasskeyBanners />
    </>
  );
  return (
    <>
      {isRequest(fragment) ? (
        <GateBanners value={banners}>
          <Request key={fragment} />
        </GateBanners>
      ) : (
        <Frame place={place}>
          {banners}
          <Arrivals />
          {place !== "protection" && <StayOffer>{place === "things" && <SafetyReminder isShown={!second} />}</StayOffer>}
          <Shown />
          <Transfers />
        </Frame>
      )}
      <Toast />
    </>
  );
}
