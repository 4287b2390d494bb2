import type { IncomingMessage } from "node:http";
import { text } from "node:stream/consumers";

const LONGEST_FORM = 1024;

/** The fields of a form that a page of this very origin has sent. Undefined for any other request. */
export async function readOwnForm(request: IncomingMessage): Promise<URLSearchParams | undefined> {
  const { origin, host = "", "content-length": length } = request.headers;
  const isOwn = request.method === "POST" && origin === `http://${host}` && Number(length) <= LONGEST_FORM;
  return isOwn ? new URLSearchParams(await text(request)) : undefined;
}
