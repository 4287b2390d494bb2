import { randomBytes } from "../../src/base/bytes.js";
import type { CustodianClient, CustodianClientOptions, RecoverOptions } from "../../src/entries/custody.js";
import { Line } from "../harness/line.js";
import { realm, User } from "../harness/user.js";

export const SECRET = "four words make sense";
export const OTHER_SECRET = "another secret of hers";
export const ALL = realm.set.nodes.map((node) => node.node_id);

/** A new user with an enrolled key, and a device of hers behind a line. */
export async function enrolled(options: Partial<CustodianClientOptions> = {}, set?: object) {
  const [user, line, key] = [new User(), new Line(), randomBytes(64)];
  const { record } = await user.device(options, set).enroll(key, SECRET, { label: "her key" });
  return { user, line, key, record, device: user.device({ fetch: line.fetch }) };
}

/** Recovers, and waits until nothing goes on in the background. */
export async function settled(device: CustodianClient, secret: string, options?: RecoverOptions) {
  const recovered = await device.recover(secret, options);
  return { recovered, key: recovered.privateKey, report: await recovered.settlement };
}
