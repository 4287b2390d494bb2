import type { Session } from "../account/session.js";

/** Whether others share with the person so that a quantum computer cannot read it later. */
export class HybridKeyChoice {
  constructor(private readonly session: Session) {}

  async state(): Promise<"on" | "off" | "offered"> {
    const { vault, account } = this.session;
    if (await vault.hybridKey.isPublished()) {
      return "on";
    }
    return (await account.device.read()).declinesHybridKey ? "off" : "offered";
  }

  async choose(isOn: boolean): Promise<void> {
    await this.session.account.device.note({ declinesHybridKey: !isOn });
    const { hybridKey } = this.session.vault;
    await this.session.change(async () => (isOn ? (await hybridKey.isPublished()) || hybridKey.publish() : hybridKey.remove()));
  }
}
