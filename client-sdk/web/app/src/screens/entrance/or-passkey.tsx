import { type ReactNode, use, useEffect, useState } from "react";
import { useTopic } from "../../page/engine.js";
import { GateBanners, GateEnd } from "../../ui/gate.js";

type Screens = typeof import("./passkey-unlock.js");

/**
 * Puts the passkey before the other ways in. They never wait for it: the vault's answer and the passkey's code come when they come. If the
 * person has begun by then, the screen stays as it is.
 */
export function OrPasskey({ onAsking, children }: { onAsking: () => void; children: ReactNode }): ReactNode {
  const offer = useTopic("passkeys");
  const banners = use(GateBanners);
  const hasBegun = useHasBegun();
  const [screens, setScreens] = useState<Screens>();
  const [way, setWay] = useState<"passkey" | "other">();
  useEffect(() => {
    if (offer) {
      import("./passkey-unlock.js").then(setScreens, () => undefined);
    }
  }, [offer]);
  const isOffered = offer !== undefined && screens?.canUsePasskeys() === true;
  if (isOffered && !way) {
    setWay(offer.isFirstChoice && !hasBegun ? "passkey" : "other");
  }
  if (isOffered && way === "passkey") {
    return <screens.UnlockWithPasskey offer={offer} onAsking={onAsking} onOtherWay={() => setWay("other")} />;
  }
  return (
    <GateBanners
      value={
        <>
          {banners}
          {isOffered && <screens.OtherOutputNotice />}
        </>
      }
    >
      <GateEnd value={<WithoutJump>{isOffered && <screens.UsePasskey onPress={() => setWay("passkey")} />}</WithoutJump>}>
        {children}
      </GateEnd>
    </GateBanners>
  );
}

/** A gate moves when it grows. So something that comes late waits until the person has sent the form, or is at another gate. */
function WithoutJump({ children }: { children: ReactNode }): ReactNode {
  const hasBegun = useHasBegun("submit");
  const [isShown, setIsShown] = useState(false);
  if (children && !hasBegun && !isShown) {
    setIsShown(true);
  }
  return isShown && children;
}

/** Whether the person has typed or pressed something. */
function useHasBegun(until?: "submit"): boolean {
  const [hasBegun, setHasBegun] = useState(false);
  useEffect(() => {
    const ended = new AbortController();
    for (const name of ["input", "pointerdown", ...(until ? [until] : [])]) {
      // React must hear of an input first. If it drew before that, it would put the field's former text back.
      addEventListener(name, () => setHasBegun(name !== until), { capture: name !== "input", signal: ended.signal });
    }
    return () => ended.abort();
  }, [until]);
  return hasBegun;
}
