/** The user's key from a recovery sheet or a passkey. The caller zeroes it. */
import { zero } from "../base/bytes.js";
import { type PasskeyTouch, touchPasskey } from "../passkey/ceremonies.js";
import { SheetCode } from "../sheets/code.js";
import { SheetHolder } from "../sheets/holder.js";
import { findSlots } from "../vault/slots/finding.js";
import { openRoot } from "../vault/slots/sealing.js";
import { type Context, vaultCode } from "./context.js";
import { AccountError } from "./errors.js";

/**
 * Gets the key with a recovery sheet's code. It throws if the sheet is another user's, or its key does not open the vault.
 * @internal
 */
export async function keyOfSheet(context: Context, typed: string): Promise<Uint8Array> {
  const login = context.custodians(0);
  const { vault } = context.servers;
  const code = SheetCode.parse(typed);
  const holder = new SheetHolder(login.custodians, code, { ...login.settings, login });
  code.dispose();
  const sheet = await holder.open(context.reporting).finally(() => holder.dispose());
  try {
    const isUsersKey = vault ? await (await vaultCode()).mayBecomeRoot(sheet, vault) : sheet.isOwn;
    if (!isUsersKey) {
      throw new AccountError("otherSheet");
    }
    return sheet.key.slice();
  } finally {
    sheet.dispose();
  }
}

/**
 * Decrypts the user's key with a passkey. It fetches the list of passkeys from the vault each time, because the user may have removed this
 * passkey since the screen was drawn.
 * @internal
 */
export async function keyOfPasskey(context: Context, touch: PasskeyTouch | undefined): Promise<Uint8Array> {
  try {
    const { slots, older, owner } = await findSlots(context.vault);
    const all = [...older, ...slots];
    touch ??= all.length > 0 ? await touchPasskey(all) : undefined;
    const own = all.filter(({ credential }) => credential === touch?.credential);
    const key = touch && (await openRoot(own, touch, owner));
    if (!key) {
      throw new AccountError(own.length > 0 ? "otherPasskey" : "passkeyRemoved");
    }
    return key;
  } finally {
    zero(touch?.output);
  }
}
