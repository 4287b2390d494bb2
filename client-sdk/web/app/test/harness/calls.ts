import type { Request } from "playwright-core";

/** Whether a request is a call of this method. The requests that only cause an early preflight have no token. */
export function isCall(request: Request, method = ""): boolean {
  return "authorization" in request.headers() && request.url().endsWith(method && `/${method}`);
}
