import type { BrowserContext, Locator, Page } from "playwright-core";
import { type Person, SECRET } from "../../../sdk/test/harness/person.js";
import { APP } from "../../../sdk/test/harness/servers.js";
import { inspect } from "./inspection.js";

/** Who has a session at the provider in each browser. */
const names = new WeakMap<BrowserContext, string>();

async function givePassword(page: Page): Promise<void> {
  await page.locator("input[name=login]").fill(names.get(page.context())!);
  await page.locator("input[name=password]").fill("any");
  // The app closes a tab that only signs in.
  await page.getByRole("button", { name: "Sign-in" }).click({ noWaitAfter: true });
}

/** A tab with the app. It finds controls as a screen reader does: by role, label and text. */
export class Tab {
  constructor(readonly page: Page) {}

  /** @param fragment Such as `#/shared`, or that of a business's link. */
  async visit(fragment = ""): Promise<void> {
    await this.page.goto(`${APP}/${fragment}`);
  }

  /** Presses "Sign in", and fills in the provider's forms. */
  async signIn({ name }: Person, button = "Sign in"): Promise<void> {
    await this.press(button);
    names.set(this.page.context(), name);
    await givePassword(this.page);
    await this.press("Continue");
    await this.page.waitForURL((address) => address.origin === APP);
  }

  /** Presses "Sign in again". The provider asks for the password in another tab, although the person has a session there. */
  async reauthenticate(): Promise<void> {
    const [other] = await Promise.all([this.page.context().waitForEvent("page"), this.press("Sign in again")]);
    await givePassword(other);
  }

  /** The same in a tab that has locked. It goes to the provider itself. */
  async signInAfterLockOut(): Promise<void> {
    await this.press("Sign in");
    await givePassword(this.page);
    await this.page.waitForURL((address) => address.origin === APP);
  }

  /** Types a new secret twice. */
  async chooseSecret(secret: string, lastButton: string): Promise<void> {
    await this.fill("New secret", secret);
    await this.fill("Type the secret once more", secret);
    await this.press(lastButton);
  }

  /** Types a secret, and does not wait for the outcome. */
  async trySecret(secret: string, button = "Unlock"): Promise<void> {
    await this.fill("Your secret", secret);
    await this.press(button);
  }

  /** Unlocks, and waits for the navigation of the open vault. */
  async unlock(secret = SECRET): Promise<void> {
    await this.trySecret(secret);
    await this.page.getByRole("navigation").waitFor();
  }

  /** Takes somebody who has a vault from a new browser into it. */
  async enter(person: Person, fragment = "", secret = SECRET): Promise<this> {
    await this.visit(fragment);
    await this.signIn(person);
    await this.unlock(secret);
    return this;
  }

  /** Deletes all that the app and the provider have stored, as Safari does after a week, and loads the app again. */
  async clearSite(): Promise<void> {
    const { page } = this;
    await page.evaluate(() => sessionStorage.clear());
    await page.goto(`${APP}/icon.svg`);
    await (await page.context().newCDPSession(page)).send("Storage.clearDataForOrigin", { origin: APP, storageTypes: "all" });
    await page.context().clearCookies();
    await this.visit();
  }

  /** From any screen of an open vault to a row of "Protection". */
  async openTopic(title: string): Promise<void> {
    await this.page.getByRole("navigation").getByRole("link", { name: "Protection" }).click();
    await this.press(new RegExp(`^${title}`));
  }

  /** The person comes back to this window from another one. */
  async comeBack(): Promise<void> {
    await this.page.evaluate(() => dispatchEvent(new Event("focus")));
  }

  /**
   * Moves `Date.now()` in the open page, and leaves its timers alone. Playwright's clock would replace `clearInterval`, so the app could no
   * longer stop a timer that is already running.
   */
  async moveClock(minutes: number): Promise<void> {
    await this.page.evaluate((ms) => {
      const now = Date.now;
      Date.now = () => now() + ms;
    }, minutes * 60_000);
  }

  /** A button or a link. */
  control(name: string | RegExp): Locator {
    return this.page.getByRole("button", { name, exact: true }).or(this.page.getByRole("link", { name, exact: true }));
  }

  /** If a dialog is open, it presses the one in there. */
  async press(name: string | RegExp): Promise<void> {
    await this.control(name).and(this.page.locator(":not([inert] *)")).click();
  }

  async fill(label: string, text: string): Promise<void> {
    await this.page.getByLabel(label, { exact: true }).fill(text);
  }

  async sees(text: string | RegExp): Promise<void> {
    await this.page.getByText(text).first().waitFor();
  }

  async seesNoMore(text: string | RegExp): Promise<void> {
    await this.page.getByText(text).first().waitFor({ state: "hidden" });
  }

  async seesHeading(name: string | RegExp): Promise<void> {
    await this.page.getByRole("heading", { name, exact: true }).waitFor();
  }

  /** See {@link inspect}. Wait for the screen's content first. */
  async inspect(name: string): Promise<void> {
    await inspect(this.page, name);
  }
}
