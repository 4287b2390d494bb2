// pnpm packs the package when it installs it from a git URL. A fresh checkout has neither the build nor its tools.
import { execSync } from "node:child_process";
import { existsSync, mkdirSync } from "node:fs";
import { tmpdir } from "node:os";

if (!existsSync("dist")) {
  const options = { cwd: "..", stdio: "inherit" };
  execSync("npm ci --ignore-scripts --include dev --workspace sdk --include-workspace-root", options);
  // Under root, pnpm puts TMPDIR into node_modules, which `npm ci` has just emptied.
  mkdirSync(tmpdir(), { recursive: true });
  execSync("npm run build --workspace sdk", options);
}
