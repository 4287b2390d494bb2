/** Chromium's virtual authenticator. It belongs to one tab, and stays through reloads. An exported passkey would lose its PRF. */
import type { CDPSession } from "playwright-core";
import { SECRET } from "../../../sdk/test/harness/person.js";
import type { Tab } from "./tab.js";
import { choose, type file } from "./items.js";

export class Authenticator {
  private constructor(
    private readonly tab: Tab,
    private readonly cdp: CDPSession,
    private readonly authenticatorId: string,
  ) {}

  /** It answers every prompt at once, as a person whose fingerprint fits. A tab can have only one that is `internal`. */
  static async of(tab: Tab, { hasPrf = true, transport = "internal" as "internal" | "usb" } = {}): Promise<Authenticator> {
    const cdp = await tab.page.context().newCDPSession(tab.page);
    await cdp.send("WebAuthn.enable");
    const { authenticatorId } = await cdp.send("WebAuthn.addVirtualAuthenticator", {
      options: {
        protocol: "ctap2",
        ctap2Version: "ctap2_1",
        transport,
        hasPrf,
        hasResidentKey: true,
        hasUserVerification: true,
        isUserVerified: true,
      },
    });
    return new Authenticator(tab, cdp, authenticatorId);
  }

  /** The id of each passkey, and that of its user. */
  async passkeys(): Promise<{ credential: string; user: string | undefined }[]> {
    const { credentials } = await this.cdp.send("WebAuthn.getCredentials", { authenticatorId: this.authenticatorId });
    return credentials.map((one) => ({ credential: Buffer.from(one.credentialId, "base64").toString("base64url"), user: one.userHandle }));
  }

  /** The person deletes all their passkeys. */
  async deletePasskeys(): Promise<void> {
    await this.cdp.send("WebAuthn.clearCredentials", { authenticatorId: this.authenticatorId });
  }

  /** The fingerprint no longer fits. After one prompt, the authenticator stays blocked. */
  async refuseUser(): Promise<void> {
    await this.cdp.send("WebAuthn.setUserVerified", { authenticatorId: this.authenticatorId, isUserVerified: false });
  }

  /** Until the next reload, each passkey gives another output for the same salt, as some do over a QR code. A second call undoes it. */
  async giveOtherOutputs(): Promise<void> {
    await this.tab.page.evaluate(() => {
      const get = navigator.credentials.get.bind(navigator.credentials);
      navigator.credentials.get = (options) => {
        const prf = options!.publicKey!.extensions!.prf!;
        Object.values(prf.evalByCredential ?? [prf.eval!]).forEach(({ first }) => ((first as Uint8Array)[0]! ^= 1));
        return get(options);
      };
    });
  }
}

/** From any screen of an open vault. It gives the secret, or else the key file. */
export async function addPasskey(tab: Tab, name = "My phone", proof: string | ReturnType<typeof file> = SECRET): Promise<void> {
  await tab.openTopic("Passkeys");
  await tab.press(/^Add a passkey/);
  await (typeof proof === "string" ? tab.trySecret(proof, "Continue") : choose(tab, "Choose the key file", proof));
  await tab.fill("Name of the passkey", name);
  await tab.press("Create the passkey");
  await tab.control(`Remove ${name}`).waitFor();
}

export async function unlockWithPasskey(tab: Tab): Promise<void> {
  await tab.press("Unlock with a passkey");
  await tab.page.getByRole("navigation").waitFor();
}
