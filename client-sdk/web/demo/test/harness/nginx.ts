import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, vi } from "vitest";

/** Runs nginx in the folder, with this text in its http block. Gives the function that stops it. */
export async function startNginx(folder: string, server: string): Promise<() => Promise<void>> {
  const temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map((kind) => `${kind}_temp_path .;`).join(" ");
  const main = `daemon off; master_process off; pid nginx.pid; error_log stderr; events {} http { access_log off; ${temporary} ${server} }`;
  writeFileSync(join(folder, "main.conf"), main);
  const env = { PATH: process.env.PATH };
  const nginx = spawn("nginx", ["-e", "stderr", "-p", folder, "-c", "main.conf"], { env, stdio: ["ignore", "ignore", "inherit"] });
  const ended = once(nginx, "exit");
  const started = vi.waitUntil(() => existsSync(join(folder, "nginx.pid")) || nginx.exitCode !== null, { timeout: 240_000 });
  await Promise.race([started, ended]);
  expect(nginx.exitCode).toBeNull();
  return async () => {
    nginx.kill();
    await ended;
  };
}
