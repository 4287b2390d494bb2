import { fromBase64Url } from "../../base/base64.js";
import { accountIdOf } from "../../cryptography/header.js";
import { sheetNumberOf } from "../../cryptography/set-names.js";
import { Vault } from "../../generated/custodian/vault/v1/vault_pb.js";
import { AccountLog, type HistoryPage, LogFault } from "../../log/account-log.js";
import { readVaultEntry, type VaultEntry } from "../../log/entry.js";
import { addOlderPages } from "../../log/pages.js";
import type { PlacedEntry } from "../../log/tree.js";
import { attemptTimeoutOf } from "../../transport/server.js";
import type { Session } from "../account/session.js";
import { contradiction, VaultError } from "../errors.js";
import { type Hash, hashOf } from "../formats/forms.js";
import { describeContact } from "../sharing/contact-rules.js";
import type { VaultSlot } from "../slots/results.js";
import { slotOf, verifiedSlots } from "../slots/slots.js";
import { describeEntries, lastReadings } from "./events.js";
import type { VaultHistory } from "./results.js";

/** Reads the account's entries in the vault's log. Checks that the log has them, and that none is missing. */
export async function readHistory(session: Session, signal?: AbortSignal): Promise<VaultHistory> {
  const { entries, isSigned, isCutOff } = await readLog(session, signal).catch((thrown: unknown) => {
    throw thrown instanceof LogFault ? contradiction(thrown.message) : thrown;
  });
  const keyring = await session.openKeyring();
  const { slots, sheets } = await slotsByHash(session, signal);
  const events = describeEntries(entries, isCutOff, session.state, (user) => describeContact(keyring, user), slots, sheets);
  return { events, lastRead: lastReadings(events), isSigned, isCutOff };
}

/** After a restore, a vault can refuse its slots and still show its log. */
async function slotsByHash(
  session: Session,
  signal?: AbortSignal,
): Promise<{ slots: Map<Hash, VaultSlot>; sheets: Map<Hash, number | undefined> }> {
  const { slots, passes } = await verifiedSlots(session, signal).catch((thrown: unknown) => {
    if (thrown instanceof VaultError) {
      return { slots: [], passes: [] };
    }
    throw thrown;
  });
  return {
    slots: new Map(slots.map((held) => [hashOf(held.jws), slotOf(held)])),
    sheets: new Map(passes.flatMap(({ jws, key, set }) => [jws, fromBase64Url(key)].map((named) => [hashOf(named), sheetNumberOf(set)]))),
  };
}

async function readLog({ calls, account }: Session, signal?: AbortSignal): Promise<AccountLog<VaultEntry>> {
  const ask = (before: bigint): Promise<HistoryPage> => calls.unary(Vault.method.history, { before }, { signal });
  const source = {
    server: account.vault,
    accountId: accountIdOf(account.vault, { issuer: account.iss, subject: account.sub }),
    keys: calls.options.logKeys?.of(account.vault) ?? [],
    readEntry: readVaultEntry,
  };
  const log = new AccountLog(source, await ask(0n));
  await addOlderPages(log, async (before) => notEmpty(await ask(before)), attemptTimeoutOf(calls.options));
  return log;
}

/** Every entry of a vault has a link, so the device asks only for a page that must be there. */
function notEmpty({ entries }: HistoryPage): readonly PlacedEntry[] {
  if (entries.length === 0) {
    throw new LogFault("an entry is missing");
  }
  return entries;
}
