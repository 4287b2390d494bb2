import * as v from "valibot";
import { textThat } from "../base/json.js";

/** How far an app trusts the way to its servers. */
export interface TrustOptions {
  /**
   * A browser cannot pin a certificate, and takes no list of authorities from a page. So the SDK refuses a file with `spki_sha256` or
   * `ca_file`. With `"browser"`, it ignores these fields, and trusts every authority that the browser or Node trusts.
   */
  readonly trust?: "browser";
  /** Takes `http://` addresses of this machine. Only for trials. Default false. */
  readonly allowPlainLoopback?: boolean;
}

const LOOPBACK = /^(localhost|127(\.\d+){3}|\[::1\])$/;
const NO_PINS = 'left out, because a browser cannot check it; the option trust: "browser" ignores it';

type Ignored = v.OptionalSchema<v.GenericSchema, undefined>;

/** The forms of the fields that say where a node or vault is. The address becomes an origin, such as `https://node.example:8443`. */
export function addressFields(options: TrustOptions): { address: v.GenericSchema<string>; spki_sha256: Ignored; ca_file: Ignored } {
  const ignored = v.optional(options.trust === "browser" ? v.unknown() : v.never(NO_PINS));
  const address = textThat((text) => isOrigin(text, options), "https://host:port, without path, user or query");
  return {
    address: v.pipe(
      address,
      v.transform((text) => new URL(text).origin),
    ),
    spki_sha256: ignored,
    ca_file: ignored,
  };
}

/** Whether the text is an address to which tokens and keys may travel. */
export function isProtected(address: string, options: TrustOptions): boolean {
  try {
    const { protocol, hostname } = new URL(address);
    return protocol === "https:" || (protocol === "http:" && options.allowPlainLoopback === true && LOOPBACK.test(hostname));
  } catch {
    return false;
  }
}

function isOrigin(text: string, options: TrustOptions): boolean {
  // The `URL` of React Native leaves a user and a query in the origin.
  return isProtected(text, options) && !/[@?#\\]/.test(new URL(text).origin) && new URL(text).href === `${new URL(text).origin}/`;
}
