import { useEffect } from "react";
import { engine } from "../../page/engine.js";
import { useSite } from "../../page/site.js";
import { useOnce } from "../../page/work.js";
import { discardPasskey } from "./touch.js";

/**
 * For a walk that gives the vault a new key, and so ends all passkeys. It lists them when the walk's screen appears, and tells the browser
 * to forget them when the walk is done.
 * @returns Whether there were any.
 */
export function useForgettingPasskeys(isDone: boolean): boolean {
  const { settings } = useSite();
  const { data: former } = useOnce(() => engine().passkeys.list());
  useEffect(() => {
    if (isDone) {
      former?.forEach((passkey) => discardPasskey(passkey, settings));
    }
  }, [isDone, former, settings]);
  return Boolean(former?.length);
}
