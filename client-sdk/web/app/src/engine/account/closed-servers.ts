import type { Servers } from "../../settings/servers.js";

const PATIENCE_MS = 10_000;

/** Describes each server that this browser reaches, but whose answers the page does not get. */
export async function findClosedServers({ custodians, service, vault }: Servers): Promise<string[]> {
  const nodes = [...(custodians?.nodes ?? []), ...(service?.nodes ?? [])];
  // Only the paths of a server's calls have the headers for browsers.
  const places = [
    ...nodes.map(({ address }) => new URL("/custodian.v1.Custody/", address)),
    ...(vault ? [new URL("/custodian.vault.v1.Vault/", vault.address)] : []),
  ];
  return (await Promise.all(places.map(whyClosed))).filter((why) => why !== undefined);
}

async function whyClosed(place: URL): Promise<string | undefined> {
  if ((await statusOf(place, "no-cors")) === undefined) {
    return undefined;
  }
  const status = await statusOf(place, "cors");
  if (status === 403) {
    return `${place.origin}: reached, but closed to this page. Add ${location.origin} to its web:origins.`;
  }
  return status === undefined || status >= 500 ? `${place.origin}: a load balancer or proxy answers in its place.` : undefined;
}

async function statusOf(place: URL, mode: RequestMode): Promise<number | undefined> {
  const request = { mode, credentials: "omit", cache: "no-store", signal: AbortSignal.timeout(PATIENCE_MS) } as const;
  return (await fetch(place, request).catch(() => undefined))?.status;
}
