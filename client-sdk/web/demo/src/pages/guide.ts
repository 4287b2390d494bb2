/** The page that says what to try, and stops and starts custodians. Its port also serves the inbox. */
import { readOwnForm } from "../http/form.js";
import type { Handler } from "../http/ports.js";
import type { Thread } from "../mail/inbox.js";
import { type Custodian, THRESHOLD } from "../servers/realm.js";
import { INBOX_PATH, inboxPage } from "./inbox.js";
import { html, type Markup, page, sendPage } from "./page.js";
import { type Words, wordsFor } from "./words.js";

export interface Guide {
  readonly app: string;
  readonly bank: string;
  readonly staffPassword: string;
  readonly custodians: readonly Custodian[];
  readonly mergeS: number;
  readonly threads: () => readonly Thread[];
}

/** The form has `stop` or `start` with a custodian's id. Its answer comes when that is done. */
export function serveGuide(guide: Guide): Handler {
  return async (request, response) => {
    if (request.method !== "POST") {
      const words = wordsFor(request);
      sendPage(response, 200, request.url === INBOX_PATH ? inboxPage(words, guide.threads(), guide.mergeS) : guidePage(words, guide));
      return;
    }
    const form = await readOwnForm(request);
    const program = guide.custodians.find(({ id }) => id === (form?.get("stop") ?? form?.get("start")))?.program;
    if (!form || !program) {
      response.writeHead(form ? 400 : 403).end();
      return;
    }
    // As in a power cut, the custodian gets no time to tidy up.
    await (form.has("stop") ? program.stop("SIGKILL") : program.start());
    response.writeHead(303, { Location: "/#custodians" }).end();
  };
}

function guidePage(words: Words, { app, bank, staffPassword, custodians }: Guide): Markup {
  const running = custodians.filter(({ program }) => program.address !== undefined).length;
  return page(
    words,
    words.whatToTry,
    "wide",
    html`<section>
        <h2>1. ${words.store}</h2>
        <p>${words.storeHow}</p>
        <a class="button" href="${app}/" target="_blank">${words.openApp}</a>
      </section>
      <section>
        <h2>2. ${words.move}</h2>
        <p>${words.moveHow}</p>
      </section>
      <section>
        <h2>3. ${words.answer}</h2>
        <p>${words.answerHow}</p>
        <a class="button" href="${bank}/" target="_blank">${words.openBank}</a>
        <p class="quiet"><a href="${bank}/staff" target="_blank">${words.staff}</a> ${words.password} <code>${staffPassword}</code></p>
      </section>
      <section id="custodians">
        <h2>4. ${words.lose}</h2>
        <p>${words.loseHow}</p>
        <form class="list" method="post" action="/">${custodians.map((custodian) => custodianRow(words, custodian))}</form>
        <p class="${running < THRESHOLD ? "problem" : "quiet"}" role="status">
          ${words.running(running, custodians.length)}
          ${running < THRESHOLD ? words.tooFew : running < custodians.length ? words.enough : ""}
        </p>
      </section>
      <section>
        <h2>5. ${words.warn}</h2>
        <p>${words.warnHow}</p>
        <a class="button" href="${INBOX_PATH}" target="_blank">${words.openInbox}</a>
      </section>
      <section>
        <h2>6. ${words.sheet}</h2>
        <p>${words.sheetHow}</p>
        <p>${words.sheetUse}</p>
        <p class="quiet">${words.sheetMore}</p>
      </section>`,
  );
}

function custodianRow(words: Words, { id, operator, program }: Custodian): Markup {
  const [state, action] = program.address === undefined ? (["stopped", "start"] as const) : (["runs", "stop"] as const);
  return html`<div class="row">
    <span class="grow">${operator}<small class="${state}">${words[state]}</small></span>
    <button class="second" name="${action}" value="${id}" aria-label="${words[action]}: ${operator}">${words[action]}</button>
  </div>`;
}
