// Stage: web-rest
import { expect, test } from "vitest";
import { open } from "../../src/vault/flows/opening.js";
import { writeConsent } from "../../src/vault/formats/consent.js";
import { knownContact } from "../../src/vault/sharing/contact-rules.js";
import { keysOf } from "../../src/vault/sharing/contacts.js";
import { findVersionToShare, give } from "../../src/vault/sharing/giving.js";
import { termsOf } from "../../src/vault/sharing/words.js";
import { friends, sharedText, tomorrow, WORDS } from "./people.js";

test("Change_ObjectsOfMoreThan8Mib_UploadsThoseThatDoNotFit", async () => {
  const { anna, ben, toBen, address } = await friends();
  const session = await open(anna.root, anna.user.vaultOptions());
  const [gift, reader] = [
    await findVersionToShare(session, address),
    await keysOf(session.calls, knownContact(await session.openKeyring(), toBen)),
  ];
  // JSON has six bytes for this character, and a grant has its consent twice. So each grant has 1.6 MB.
  const terms = termsOf({ ...WORDS, text: "\u0001".repeat(100_000) });

  await session.change(async (draft) => {
    for (let count = 0; count < 6; count++) {
      await give(draft, gift, reader, reader.reading[0]!, { consent: writeConsent(terms, draft.now) }, tomorrow().getTime());
    }
  });

  expect([session.state.given.length, await sharedText(ben.vault)]).toEqual([6, "1 Mill Lane"]);
});
