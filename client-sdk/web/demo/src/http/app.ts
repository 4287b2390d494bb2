import { type CheckedSettings, FIRST_PAGE, readSite } from "../site/files.js";
import type { Handler } from "./ports.js";

/** Serves the app with the headers that nginx would send. Each load of the page reads the folder again, and so shows a new build. */
export function serveApp(builtApp: string, settings: CheckedSettings): Handler {
  let files = readSite(builtApp, settings);
  return (request, response) => {
    const [address] = (request.url ?? "").split("?");
    if (address === "/") {
      files = readSite(builtApp, settings);
    }
    const file = files.find(({ path }) => path === (address === "/" ? FIRST_PAGE : address));
    if (file) {
      response.writeHead(200, { ...file.headers, "Content-Type": file.type }).end(file.content);
    } else {
      response.writeHead(404).end();
    }
  };
}
