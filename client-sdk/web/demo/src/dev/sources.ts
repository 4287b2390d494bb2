/** Serves the app from its sources, with hot reload. The build of the app uses nothing of this. */
import { Console } from "node:console";
import { randomBytes } from "node:crypto";
import { realpathSync } from "node:fs";
import { createServer as createHttpServer } from "node:http";
import { dirname, join, resolve } from "node:path";
import react from "@vitejs/plugin-react";
import { createLogger, createServer } from "vite";
import { headersOf } from "../../../app/src/settings/headers.js";
import type { Port } from "../http/ports.js";
import { type CheckedSettings, FIRST_PAGE } from "../site/files.js";
import { hotTexts } from "./hot-texts.js";

/**
 * @param folder The app's folder. The SDK's is beside it.
 * @param work Vite keeps its cache below this folder.
 * @returns The function that ends Vite.
 */
export async function serveSources(
  port: Port,
  folder: string,
  work: string,
  { settings, text }: CheckedSettings,
): Promise<() => Promise<void>> {
  const root = resolve(folder);
  const sdk = realpathSync(join(root, "../sdk"));
  const nonce = randomBytes(16).toString("hex");
  // It never listens. It only hands Vite the WebSocket that came to the app's port.
  const sockets = createHttpServer();
  const vite = await createServer({
    root,
    configLoader: "native",
    cacheDir: join(work, "node_modules/.vite"),
    plugins: [react(), hotTexts()],
    html: { cspNonce: nonce },
    resolve: { alias: [{ find: /^@custodian\/client\/(.+)$/, replacement: `${sdk}/src/entries/$1.ts` }] },
    // Vite does not look into workers. A package that it finds late would reload the page, and so lock the vault.
    optimizeDeps: { entries: ["index.html", "src/**/*.worker.ts", `${sdk}/src/**/*.worker.ts`] },
    server: { middlewareMode: true, ws: { server: sockets }, cors: false, fs: { allow: [root, dirname(sdk)] } },
    // deploy/demo.sh shows the standard error only at its end.
    customLogger: createLogger("info", { allowClearScreen: false, console: new Console(process.stdout) }),
  });

  // The page has its real policy, and a nonce for what Vite adds to it. The workers have none.
  const headers = headersOf(FIRST_PAGE, settings);
  const policy = headers["Content-Security-Policy"]?.replace(/(script|style)-src/g, `$& 'nonce-${nonce}'`);
  port.serve(
    (request, response) => {
      const [path] = (request.url ?? "").split("?");
      if (path === "/settings.json") {
        response.writeHead(200, { "Content-Type": "application/json" }).end(text);
        return;
      }
      if (path === "/" || path === FIRST_PAGE) {
        Object.entries(headers).forEach(([name, value]) => response.setHeader(name, value));
        response.setHeader("Content-Security-Policy", policy ?? "");
      }
      vite.middlewares(request, response);
    },
    (...upgrade) => sockets.emit("upgrade", ...upgrade),
  );
  return () => vite.close();
}
