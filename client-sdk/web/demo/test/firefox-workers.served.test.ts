// Stage: web-browsers
import { mkdtemp } from "node:fs/promises";
import { join } from "node:path";
import { onTestFinished, test } from "vitest";
import { CHEAP, realm } from "../../sdk/test/harness/user.js";
import { makeProject, serveBuilt } from "../../sdk/test/harness/web-project.js";
import { startFirefox } from "./harness/firefox.js";

const PAGE = `window.worker = new Worker(new URL("./stretching.ts", import.meta.url), { type: "module" });
worker.onmessage = ({ data }) => (document.body.textContent = data);`;

const STRETCHING = `import { stretchInWebAssembly } from "../node_modules/@custodian/client/dist/custody/secrets/webassembly.js";
setInterval(() => (self.garbage = [1, 2, 3].map(() => new ArrayBuffer(2e7))), 5);
(async () => {
  for (let round = 1; round <= 30; round++) {
    await stretchInWebAssembly({ ...${JSON.stringify(CHEAP)}, secret: new Uint8Array(9), salt: new Uint8Array(16) });
    postMessage(round + " have ended");
  }
})();`;

test("Argon2id_WhileFirefoxCollectsGarbage_AlwaysEnds", async () => {
  const site = await serveBuilt(await makeProject({ "src/main.ts": PAGE, "src/stretching.ts": STRETCHING }));
  onTestFinished(() => site.close());
  const browser = await startFirefox(await mkdtemp(join(realm.folder, "browser-")));
  onTestFinished(() => browser.quit());

  await browser.visit(`http://localhost:${site.port}/`);

  await browser.sees("30 have ended");
});
