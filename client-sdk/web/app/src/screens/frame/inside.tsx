import type { ReactNode } from "react";
import { isRequest, useFragment, useRoute } from "../../page/route.js";
import { GateBanners } from "../../ui/gate.js";
import { Toast } from "../../ui/toast.js";
import { LevelLine } from "../levels/level-line.js";
import { PasskeyBanners } from "../passkeys/banners.js";
import { UnfinishedBanner } from "../protection/unfinished-banner.js";
import { Request } from "../request/request.js";
import { Transfers } from "../things/transfers.js";
import { Banners } from "./banners.js";
import { Frame } from "./frame.js";
import { placeOf, PLACES } from "./places.js";

/** Everything behind the secret. */
export function Inside(): ReactNode {
  const fragment = useFragment();
  const place = placeOf(useRoute()[0]);
  const { screen: Shown } = PLACES[place];
  const banners = (
    <>
      <LevelLine />
      <Banners />
      <UnfinishedBanner />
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
          <Shown />
          <Transfers />
        </Frame>
      )}
      <Toast />
    </>
  );
}
