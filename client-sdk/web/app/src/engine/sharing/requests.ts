import { FreeNames } from "@custodian/client/folders";
import type { ChosenItem, GivenAnswer, GrantId, OpenedRequest, RequestWarning, VaultItem } from "@custodian/client/vault";
import { problemOf } from "../../bridge/problem.js";
import type { Session } from "../account/session.js";
import { filingOf } from "../items/filing.js";
import { tidy } from "../items/names.js";
import { FACT } from "../items/items.js";
import { Upload } from "../items/upload.js";
import { replacedBy } from "./replaced.js";

/** The person's side of a business's request. */
export class Requests {
  /** The new items whose last try has failed, by what the person gave. */
  readonly #unfinished = new Map<string, Upload>();

  constructor(private readonly session: Session) {}

  /** The answers to this link, newest first. It asks no server, so it gives the code also after the link has expired. */
  async findAnswers(link: string): Promise<GivenAnswer[]> {
    return this.session.vault.requests.findAnswers(link);
  }

  /** Checks the link with the website that it names. */
  async open(link: string): Promise<{ request: OpenedRequest; items: readonly VaultItem[]; replaced: GrantId[] }> {
    const { vault } = this.session;
    // If another device has answered, the page hears of it now, even if the link is refused below.
    await this.session.refresh();
    const request = await vault.requests.open(link);
    const replaced = replacedBy(request, await vault.shares.list(), vault.now).map(({ id }) => id);
    return { request, items: (await filingOf(this.session).list()).items, replaced };
  }

  /** Ends only these grants, because another application at the same business may share the same versions. */
  async stopReplaced(grants: readonly GrantId[]): Promise<void> {
    await this.session.change(({ shares }) => shares.withdrawOnly(...grants));
  }

  /** Stores a fact or a file while the person waits. After a failure, the same call goes on with it, and never stores it twice. */
  async store(given: string | File, name: string): Promise<VaultItem> {
    const key = JSON.stringify(typeof given === "string" ? [name, given] : [name, given.name, given.size, given.lastModified]);
    const upload = this.#unfinished.get(key) ?? (await this.#newUpload(given, name));
    this.#unfinished.delete(key);
    try {
      const stored = await this.session.change((vault) => upload.send(vault));
      // Another device may have taken the name. The item is stored, so a failure must not send it again.
      await filingOf(this.session)
        .settle([{ id: stored.id }])
        .catch(() => undefined);
      return stored;
    } catch (thrown) {
      // The person may have cancelled the waiting upload among the transfers. Then the next try begins from the start.
      if (problemOf(thrown).kind !== "vault.notFound") {
        this.#unfinished.set(key, upload);
      }
      throw thrown;
    }
  }

  /** The SDK refuses if there is an answer that `request` does not list. So a second call never answers twice. */
  async answer(
    request: OpenedRequest,
    items: readonly (ChosenItem | null)[],
    confirmed: readonly RequestWarning[],
    allowsDowngrade = false,
  ): Promise<GivenAnswer> {
    return this.session.send(allowsDowngrade, (vault) =>
      vault.requests.answer(request, items, confirmed).catch(async (thrown: unknown) => {
        const arrived = problemOf(thrown).mayHaveChanged && (await this.#findNewAnswer(request).catch(() => undefined));
        if (!arrived) {
          throw thrown;
        }
        return arrived;
      }),
    );
  }

  async #newUpload(given: string | File, wish: string): Promise<Upload> {
    const { items } = await filingOf(this.session).list();
    const name = new FreeNames(items).take(tidy(wish));
    return typeof given === "string"
      ? new Upload({ file: new Blob([given]), card: { name, type: FACT } })
      : new Upload({ file: given, card: { name, file: tidy(given.name) } });
  }

  async #findNewAnswer({ signedRequest, earlierAnswers }: OpenedRequest): Promise<GivenAnswer | undefined> {
    await this.session.vault.refresh();
    return (await this.findAnswers(signedRequest)).find(({ code }) => earlierAnswers.every((earlier) => earlier.code !== code));
  }
}
