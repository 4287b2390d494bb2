import { INBOX_PATH } from "./inbox.js";
import { html, type Markup, page } from "./page.js";
import type { Words } from "./words.js";

/** @param accounts The name of each subject. */
export function loginPage(words: Words, accounts: ReadonlyMap<string, string>, guide: string): Markup {
  const buttons = [...accounts].map(
    ([subject, name]) =>
      html`<button class="row" name="account" value="${subject}">
        <span class="initials" aria-hidden="true">${name.replace(/[^A-Z]/g, "")}</span><span class="grow">${name}</span>
      </button>`,
  );
  return page(
    words,
    words.choose,
    "narrow",
    html`<p class="lead">${words.madeUp}</p>
      <form class="list" method="post">${buttons}</form>
      <p>
        <a href="${guide}/" target="_blank">${words.whatToTry}</a> · <a href="${guide}${INBOX_PATH}" target="_blank">${words.inbox}</a>
      </p>`,
  );
}

export function endedPage(words: Words, app: string): Markup {
  return page(
    words,
    words.ended,
    "narrow",
    html`<p class="lead">${words.signInAgain}</p>
      <p><a class="button" href="${app}/">${words.openApp}</a></p>`,
  );
}
