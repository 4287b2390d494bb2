import type { ChosenItem, GivenAnswer, OpenedRequest, RequestWarning, VaultItem } from "@custodian/client/vault";
import { problemOf } from "./problem.js";
import type { Session } from "./session.js";

/** The person's side of a business's request. */
export class Requests {
  constructor(private readonly session: Session) {}

  /** The answers to this link, newest first. It asks no server, so it gives the code also after the link has expired. */
  async findAnswers(link: string): Promise<GivenAnswer[]> {
    return this.session.vault.requests.findAnswers(link);
  }

  /** Checks the link with the website that it names. */
  async open(link: string): Promise<{ request: OpenedRequest; things: VaultItem[] }> {
    const { vault } = this.session;
    // If another device has answered, the page hears of it now, even if the link is refused below.
    await this.session.refresh();
    return { request: await vault.requests.open(link), things: vault.list() };
  }

  /** The SDK refuses if there is an answer that `request` does not list. So a second call never answers twice. */
  async answer(request: OpenedRequest, items: readonly (ChosenItem | null)[], confirmed: readonly RequestWarning[]): Promise<GivenAnswer> {
    return this.session.change((vault) =>
      vault.requests.answer(request, items, confirmed).catch(async (thrown: unknown) => {
        const arrived = problemOf(thrown).mayHaveChanged && (await this.#findNewAnswer(request).catch(() => undefined));
        if (!arrived) {
          throw thrown;
        }
        return arrived;
      }),
    );
  }

  async #findNewAnswer({ signedRequest, earlierAnswers }: OpenedRequest): Promise<GivenAnswer | undefined> {
    await this.session.vault.refresh();
    return (await this.findAnswers(signedRequest)).find(({ code }) => earlierAnswers.every((earlier) => earlier.code !== code));
  }
}
