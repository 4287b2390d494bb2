/** A vault that the holder of a recovery sheet opens without a login (sheets.md, section 6). */
import type { KeyTokens } from "../../keys/key-tokens.js";
import type { NodeOutcome } from "../../transport/outcome.js";
import type { TransportOptions } from "../../transport/server.js";
import { Calls } from "../account/calls.js";
import type { Session } from "../account/session.js";
import { errorOf, VaultError } from "../errors.js";
import type { VaultOptions } from "../options.js";
import { openExactly } from "./opening.js";

/** It takes only these options, so that the options of a login bring no store and no token along. */
export async function openByPass(
  root: Uint8Array,
  pass: KeyTokens,
  { vault, attemptTimeoutMs, maxRetries, retryDelayMs, fetch }: Pick<VaultOptions, "vault"> & TransportOptions,
): Promise<Session> {
  const options: VaultOptions = {
    ...{ vault, attemptTimeoutMs, maxRetries, retryDelayMs, fetch },
    token: (id) => pass.tokenFor(id),
    audience: vault.id,
    subjectClaim: "sub",
  };
  return openExactly(root, new Calls(options, explain));
}

/** Stands in for the session wherever the owner's login is needed. So each such operation fails at its first step, also a future one. */
export function refusingAll(session: Session): Session {
  return new Proxy(session, {
    get() {
      throw new VaultError("refused", "a recovery sheet has opened this vault, so it can only list and read", { cause: "openedWithSheet" });
    },
  });
}

/** A vault names its time only to a key that it knows. */
function explain(outcome: NodeOutcome): VaultError {
  return outcome.refusal?.reason === "TOKEN_REJECTED" && outcome.refusal.clockAheadMs === undefined
    ? new VaultError("refused", "the vault has no pass of this recovery sheet", { outcome, cause: "passRejected" })
    : errorOf(outcome);
}
