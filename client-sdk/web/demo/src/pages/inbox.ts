/** The page that shows the mails of the demo's servers. */
import type { Mail, Thread } from "../mail/inbox.js";
import { html, type Markup, page } from "./page.js";
import type { Words } from "./words.js";

/** It is on the port of the page "What to try". */
export const INBOX_PATH = "/inbox";

export function inboxPage(words: Words, threads: readonly Thread[], mergeS: number): Markup {
  return page(
    words,
    words.inbox,
    "wide",
    html`<p class="lead">${words.inboxWhy}</p>
      <p>${words.merged(mergeS)}</p>
      <p><a class="button" href="${INBOX_PATH}">${words.lookAgain}</a></p>
      ${threads.length > 0 ? threads.map((thread) => threadSection(words, thread)) : html`<p>${words.noMail}</p>`}`,
  );
}

/** The mails of a thread have the same subject, so only the first is open. */
function threadSection(words: Words, thread: Thread): Markup {
  const [{ subject, to }] = thread;
  return html`<section>
    <h2>${subject}</h2>
    <p class="quiet">${words.mailsTo(thread.length, to)}</p>
    ${thread.map((mail, at) => mailDetails(words, mail, at === 0))}
  </section>`;
}

function mailDetails(words: Words, { from, arrived, text }: Mail, isOpen: boolean): Markup {
  return html`<details ${isOpen ? "open" : ""}>
    <summary>${from} <span class="quiet">${arrived.toLocaleTimeString(words.language, { timeStyle: "short" })}</span></summary>
    <pre>${text.trimEnd()}</pre>
  </details>`;
}
