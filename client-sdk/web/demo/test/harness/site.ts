import { readFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../../../sdk/test/harness/repository.js";

export const WEB = join(ROOT, "client-sdk/web");

/** The first example in this language on a page for operators. */
export function example(language: string, page = "appendix/site"): string {
  return readFileSync(join(ROOT, `docs/operators/${page}.md`), "utf8")
    .split(`\`\`\`${language}\n`)[1]!
    .split("```")[0]!;
}
