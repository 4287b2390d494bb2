import { equalBytes } from "../../base/bytes.js";
import { type GetIndexResponse, Vault } from "../../generated/custodian/vault/v1/vault_pb.js";
import type { VaultOptions } from "../options.js";
import { Calls } from "./calls.js";

/** Fetches the encrypted index of the folders, unless it is still the earlier one. Undefined after a failure. */
export async function askForIndex(options: VaultOptions, earlier?: GetIndexResponse): Promise<GetIndexResponse | undefined> {
  const answer = await new Calls(options).unary(Vault.method.getIndex, { known: earlier?.sha256 }).catch(() => undefined);
  return earlier && answer && equalBytes(answer.sha256, earlier.sha256) ? earlier : answer;
}
