/** Turns what each server says about its notices into one list of addresses. Pure. */
import type { CustodianNode, NoticeOverview, NoticeProblem, ServerNotices, ServerRole } from "@custodian/client/custody";

export interface AlertServer {
  readonly id: string;
  /** Undefined for the vault. */
  readonly operator: string | undefined;
  readonly region: string | undefined;
  /** Whether it will warn the person. `app`: it tells only the app's operator. */
  readonly state: "mail" | "noAddress" | "app" | "none" | "unreachable" | "refused" | "faulty";
  /** Why it did not answer, or did not take the change. */
  readonly failure: NoticeProblem | undefined;
}

export interface PresentAddress {
  readonly address: string;
  readonly at: readonly AlertServer[];
  /** The servers that send mail, have answered, and lack it. */
  readonly missingAt: readonly AlertServer[];
}

export interface EmailView {
  readonly sendsMail: boolean;
  /** False if the servers tell nobody. If none of them answers, nobody knows, and it is true. */
  readonly isOffered: boolean;
  readonly isLoginEnded: boolean;
  readonly servers: readonly AlertServer[];
  readonly present: readonly PresentAddress[];
  /** Those that no server has as a present one, with their last end in Unix ms. */
  readonly removed: readonly { readonly address: string; readonly ends: number }[];
}

/** What the servers have said to a request for a test mail. */
export interface TestMailView {
  readonly sending: readonly AlertServer[];
  /** They have sent one within a day. */
  readonly delayed: readonly AlertServer[];
  readonly failed: readonly AlertServer[];
  readonly isLoginEnded: boolean;
}

/** @param view The view of the same overview. */
export function testMailViewOf(overview: NoticeOverview, { servers, isLoginEnded }: EmailView): TestMailView {
  const mailingWith = (problem: NoticeProblem | undefined): AlertServer[] =>
    servers.filter(({ state }, at) => state === "mail" && overview.servers[at]?.problem === problem);
  return {
    sending: mailingWith(undefined),
    delayed: mailingWith("delayed"),
    failed: servers.filter(({ failure }) => failure && failure !== "delayed"),
    isLoginEnded,
  };
}

export function emailViewOf({ servers, failed }: NoticeOverview, nodes: Partial<Record<ServerRole, readonly CustodianNode[]>>): EmailView {
  const shown = (server: ServerNotices): AlertServer => {
    const node = nodes[server.role]?.find(({ id }) => id === server.name);
    return {
      id: `${server.role} ${server.name}`,
      operator: node?.operator,
      region: node?.region,
      state: stateOf(server),
      failure: server.problem,
    };
  };
  const mailing = servers.filter(({ sendsMail }) => sendsMail);
  const all = mailing.flatMap(({ addresses }) => addresses);
  const known = [...new Set(all.map(({ address }) => address))];
  const isPresent = (address: string): boolean => mailing.some((server) => has(server, address));
  return {
    sendsMail: mailing.length > 0,
    isOffered: mailing.length > 0 || servers.some(({ hasWebhook }) => hasWebhook) || failed.length === servers.length,
    isLoginEnded: failed.some(({ outcome }) => outcome.condition === "noToken" || outcome.refusal?.isLoginEnded),
    servers: servers.map(shown),
    present: known.filter(isPresent).map((address) => ({
      address,
      at: mailing.filter((server) => has(server, address)).map(shown),
      missingAt: mailing.filter((server) => !has(server, address)).map(shown),
    })),
    removed: known
      .filter((address) => !isPresent(address))
      .map((address) => ({ address, ends: Math.max(...all.map((one) => (one.address === address ? Number(one.ends ?? 0) : 0))) })),
  };
}

function has({ addresses }: ServerNotices, wanted: string): boolean {
  return addresses.some(({ address, isRemoved }) => address === wanted && !isRemoved);
}

function stateOf({ sendsMail, hasWebhook, addresses, problem }: ServerNotices): AlertServer["state"] {
  if (sendsMail) {
    return addresses.some(({ isRemoved }) => !isRemoved) ? "mail" : hasWebhook ? "app" : "noAddress";
  }
  if (problem) {
    return problem === "unreachable" || problem === "faulty" ? problem : "refused";
  }
  return hasWebhook ? "app" : "none";
}
