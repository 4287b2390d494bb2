import type { ReactNode } from "react";
import { isRequest, useFragment, useRoute } from "../../page/route.js";
import { Toast } from "../../ui/toast.js";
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
  return (
    <>
      {isRequest(fragment) ? (
        <Request key={fragment} />
      ) : (
        <Frame place={place}>
          <Banners />
          <UnfinishedBanner />
          <Shown />
          <Transfers />
        </Frame>
      )}
      <Toast />
    </>
  );
}
