import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import type { LaunchOptions } from "playwright-core";

/**
 * For the Chromium on the PATH. It reaches only loopback.
 * @param maps Further rules for host names.
 */
export function onLoopback(maps: string[] = [], flags: string[] = []): LaunchOptions {
  return {
    executablePath: findChromium(),
    timeout: 0,
    args: [
      ..."--disable-gpu --disable-quic --disable-background-networking --disable-component-update --disable-sync".split(" "),
      `--host-resolver-rules=${[...maps, "MAP localhost 127.0.0.1", "MAP * ~NOTFOUND", "EXCLUDE 127.0.0.1"].join(", ")}`,
      ...flags,
    ],
  };
}

function findChromium(): string {
  const found = process.env
    .PATH!.split(delimiter)
    .map((folder) => join(folder, "chromium"))
    .find(existsSync);
  if (!found) {
    throw new Error("chromium is not on the PATH; tests/run.sh installs it for root");
  }
  return found;
}
