import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { Page, Worker } from "playwright-core";
import { randomBytes } from "../../src/base/bytes.js";
import { APP } from "../harness/servers.js";
import { realm, User } from "../harness/user.js";
import { makeProject, serveBuilt, type Site } from "../harness/web-project.js";

declare global {
  /** Only in functions that the browser evaluates. */
  const lab: typeof import("./lab/lab.js").lab;
}

export async function serveLab(): Promise<Site> {
  const textOf = (name: string) => readFile(join(import.meta.dirname, "lab", name), "utf8");
  return serveBuilt(await makeProject({ "src/main.ts": await textOf("main.ts"), "src/lab.ts": await textOf("lab.ts") }));
}

/** A new user, who opens her vault in tabs. */
export class LabUser extends User {
  readonly root = randomBytes(32);

  /** Loads the page again. */
  async openIn(page: Page, origin = APP): Promise<Page> {
    await page.goto(origin);
    return this.#open(page);
  }

  async openInWorkerOf(page: Page): Promise<Worker> {
    const [worker] = await Promise.all([page.waitForEvent("worker"), page.goto(`${APP}/?worker`)]);
    while (await worker.evaluate(() => typeof lab === "undefined"));
    return this.#open(worker);
  }

  async #open<Place extends Pick<Worker, "evaluate">>(place: Place): Promise<Place> {
    const given = { place: realm.vault, token: await this.token(realm.vault.vault_id), root: [...this.root] };
    await place.evaluate((given) => lab.open(given), given);
    return place;
  }
}
