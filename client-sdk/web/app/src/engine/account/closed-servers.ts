import type { Servers } from "../../settings/servers.js";

const PATIENCE_MS = 10_000;

/** The addresses of the servers that this browser reaches, and whose answers it may not read: they do not list the app's origin. */
export async function findClosedServers({ custodians, service, vault }: Servers): Promise<string[]> {
  const nodes = [...(custodians?.nodes ?? []), ...(service?.nodes ?? [])];
  // Only the paths of a server's calls have the headers for browsers.
  const places = [
    ...nodes.map(({ address }) => new URL("/custodian.v1.Custody/", address)),
    ...(vault ? [new URL("/custodian.vault.v1.Vault/", vault.address)] : []),
  ];
  const areClosed = await Promise.all(places.map(async (place) => (await answers(place, "no-cors")) && !(await answers(place, "cors"))));
  return places.filter((_, at) => areClosed[at]).map(({ origin }) => origin);
}

async function answers(place: URL, mode: RequestMode): Promise<boolean> {
  const request = { mode, credentials: "omit", cache: "no-store", signal: AbortSignal.timeout(PATIENCE_MS) } as const;
  return fetch(place, request).then(
    () => true,
    () => false,
  );
}
