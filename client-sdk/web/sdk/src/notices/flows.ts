import { throwIfAborted } from "../base/aborting.js";
import type { UserServers } from "../servers/user-servers.js";
import type { AddressChange, NoticeOverview } from "./results.js";
import { nodeServersOf } from "./servers.js";
import { atEach, changing, type Step, testAt } from "./steps.js";
import { vaultServerOf } from "./vault-server.js";

/**
 * Asks each server whether it tells the user when somebody is at their key or vault, and at which addresses. It needs only the login.
 * A server that fails throws nothing: the result names it.
 */
export async function readNotices(servers: UserServers): Promise<NoticeOverview> {
  return atAll(servers);
}

/**
 * Adds and removes addresses at each server that sends mail. It needs only the login. Each server keeps its own other addresses, and gets
 * none from another server, because those may be a thief's.
 *
 * The servers that answer take the change, also if others fail. If the result has `failed` servers, the same call can be repeated.
 * @throws {FieldError} An address or the language is wrong. No server was called.
 */
export async function changeAddresses(servers: UserServers, change: AddressChange): Promise<NoticeOverview> {
  return atAll(servers, changing(change));
}

/**
 * Has each server send a test mail to the user's present addresses, at most once a day. Only the mail shows that warnings arrive. It needs
 * only the login. A server will write if it has a present address and no `problem`.
 */
export async function sendTestMail(servers: UserServers): Promise<NoticeOverview> {
  return atAll(servers, testAt);
}

async function atAll(user: UserServers, step?: Step): Promise<NoticeOverview> {
  const vault = user.vault ? [vaultServerOf(user.vault, user.signal)] : [];
  const overview = await atEach([...nodeServersOf(user), ...vault], step);
  throwIfAborted(user.signal);
  return overview;
}
