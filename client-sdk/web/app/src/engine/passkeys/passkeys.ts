import { openRoot, type PasskeyTouch } from "@custodian/client/passkey";
import type { VaultSlot } from "@custodian/client/vault";
import { isUsable } from "../../bridge/passkey-domains.js";
import { ProblemError, problemOf } from "../../bridge/problem.js";
import { isSameKey, withKeyIn } from "../account/key-file.js";
import type { Session } from "../account/session.js";
import { mayChangePasskeys, type Passkey, passkeysOf } from "./rules.js";

/** The person's passkeys. The page runs the prompts, and transfers each touch. */
export class Passkeys {
  constructor(private readonly session: Session) {}

  async list(): Promise<Passkey[]> {
    return passkeysOf(await this.session.vault.slots.list());
  }

  /** Those that this app can ask for. */
  async listUsable(): Promise<Passkey[]> {
    return (await this.list()).filter((passkey) => isUsable(passkey, this.session.account.settings));
  }

  mayChange(): boolean {
    return mayChangePasskeys(this.session.key.unlocked);
  }

  /** Makes the person show that they have a passkey. An open tab alone must not be enough to change or destroy the key. */
  async confirm(touch: PasskeyTouch): Promise<void> {
    const { account, key, vault } = this.session;
    const owner = { vault: account.vaultOptionsOrThrow().vault.id, iss: account.user.issuer, sub: account.user.subject };
    const root = await vault
      .refresh()
      .then(async () => openRoot(await vault.slots.list(), touch, owner))
      .finally(() => touch.output.fill(0));
    const isSame = root !== undefined && isSameKey(root, key.root);
    root?.fill(0);
    if (!isSame) {
      throw ProblemError.of("passkey.otherOutput");
    }
  }

  /** The same for a person whose key is in a file. The key has then come back from its level. */
  async confirmFile(file: Blob): Promise<void> {
    const { unlocked } = this.session.key;
    if (!(await withKeyIn(file, (key) => Promise.resolve(unlocked.confirmKey(key))))) {
      throw ProblemError.of("key.other");
    }
  }

  async add(touch: PasskeyTouch, name: string): Promise<void> {
    try {
      if (!this.mayChange()) {
        throw ProblemError.of("custody.changed");
      }
      await this.session.change((vault) => withRoom(vault.slots.add(this.session.key.root, touch, name)));
    } finally {
      touch.output.fill(0);
    }
  }

  async rename(credential: string, name: string): Promise<void> {
    return this.session.change(async (vault) => {
      for (const { id } of (await this.#slotsOf(credential)).filter((slot) => slot.name !== name)) {
        await withRoom(vault.slots.rename(id, name));
      }
    });
  }

  /** It removes every slot of the passkey. */
  async remove(credential: string): Promise<void> {
    if (!this.mayChange()) {
      throw ProblemError.of("custody.changed");
    }
    return this.session.change(async (vault) => {
      for (const { id } of await this.#slotsOf(credential)) {
        await vault.slots.remove(id);
      }
    });
  }

  async #slotsOf(credential: string): Promise<VaultSlot[]> {
    const { vault } = this.session;
    await vault.refresh();
    return (await vault.slots.list()).filter((slot) => slot.credential === credential);
  }
}

/** Deleting items would not help here. */
async function withRoom(putting: Promise<unknown>): Promise<void> {
  await putting.catch((thrown: unknown) => {
    const problem = problemOf(thrown);
    throw new ProblemError(problem.kind === "vault.accountFull" ? { ...problem, kind: "passkey.tooMany" } : problem);
  });
}
