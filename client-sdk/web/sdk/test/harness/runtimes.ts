/** The tools that only the stage web-runtimes installs. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "./repository.js";
import { realm, User } from "./user.js";

export const TOOLS = join(ROOT, "tests/stages/web-runtimes/node_modules");

export function tool(path: string): string {
  if (!existsSync(join(TOOLS, path))) {
    throw new Error(`${path} is missing; tests/long.sh web-runtimes installs it`);
  }
  return join(TOOLS, path);
}

export const UNPINNED_SET = { ...realm.set, nodes: realm.set.nodes.map((node) => ({ ...node, ca_file: undefined })) };

/** Code that declares `custodians`, and `tokenFor` for the user. */
export async function declarations(user = new User()): Promise<string> {
  const tokens = await Promise.all(realm.set.nodes.map(async ({ node_id }) => [node_id, await user.token(node_id)]));
  return `const custodians = ${JSON.stringify(UNPINNED_SET)}, tokenFor = async (node) => new Map(${JSON.stringify(tokens)}).get(node);\n`;
}
