import { canUsePasskeys } from "@custodian/client/passkey";
import { type SafetyStep, stepsOf } from "../../bridge/safety.js";
import { liveSheets } from "../../bridge/sheets.js";
import { engine, useTopic } from "../../page/engine.js";
import { useQuery } from "../../page/work.js";
import { useAddresses } from "../email/use-addresses.js";

export const STEP_ROUTES: Record<SafetyStep, string> = {
  contacts: "#/contacts",
  shares: "#/shared",
  sheet: "#/protection/new-sheet",
  passkey: "#/protection/passkey",
  address: "#/protection/email",
};

/** A step is left out until its servers have answered, and if they cannot say whether it is done. */
export function useSteps(): ReturnType<typeof stepsOf> {
  const { data: own } = useQuery(() => engine().safety.read());
  const { data: mail } = useAddresses();
  const overview = useTopic("sheets");
  const hasSheet = liveSheets(overview).some(({ holdsKey, state }) => holdsKey && state !== "stopped");
  const canMakeSheet = own?.canHaveSheet && overview?.canMake;
  return stepsOf({
    ...own,
    sheet: hasSheet || (canMakeSheet ? false : undefined),
    passkey: own?.passkey === false && !canUsePasskeys() ? undefined : own?.passkey,
    address: mail?.sendsMail ? mail.present.some(({ missingAt }) => missingAt.length === 0) : undefined,
  });
}
