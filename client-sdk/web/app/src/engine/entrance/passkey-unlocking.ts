import type { PasskeyTouch } from "@custodian/client/passkey";
import { findSlots } from "@custodian/client/vault";
import { isUsable } from "../../bridge/passkey-domains.js";
import type { Account } from "../account/account.js";
import type { Entrance } from "./entrance.js";

/** The way in with one touch. It needs the vault alone, so it works while the custodians are down or refuse. */
export class PasskeyUnlocking {
  constructor(
    private readonly account: Account,
    private readonly entrance: Entrance,
  ) {}

  /** Tells the page if the person has passkeys. */
  async look(): Promise<void> {
    const { account } = this;
    const found = account.vaultOptions && (await findSlots(account.vaultOptions));
    const [slots = [], older = []] = [found?.slots, found?.older].map((all) => all?.filter((slot) => isUsable(slot, account.settings)));
    const inputs = [...older, ...slots].map(({ credential, salt }) => ({ credential, salt }));
    if (inputs.length > 0) {
      const hasKeyFile = !account.firstCustody || (await account.device.read()).level === "own";
      account.publish("passkeys", { inputs, isFirstChoice: slots.length > 0, hasKeyFile });
    }
  }

  async unlock(touch: PasskeyTouch): Promise<void> {
    return this.account.busy(() => this.entrance.enter((sdk) => sdk.unlockWithPasskey(touch))).finally(() => touch.output.fill(0));
  }
}
