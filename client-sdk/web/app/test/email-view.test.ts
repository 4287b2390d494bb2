import type { ServerNotices } from "@custodian/client/custody";
import { expect, test } from "vitest";
import { emailViewOf } from "../src/engine/protection/email-view.js";

const present = (address: string) => ({ address, language: "en", isRemoved: false, ends: undefined });
const removed = (address: string, ends: number) => ({ address, language: "en", isRemoved: true, ends: new Date(ends) });

function viewOf(...given: Partial<ServerNotices>[]) {
  const usual = { role: "custodian", sendsMail: false, hasWebhook: false, addresses: [], outcome: { condition: "answered" } };
  const servers = given.map((server, at) => ({ ...usual, name: `node-${at}`, ...server }) as ServerNotices);
  const nodes = servers.map(({ name }, at) => ({ id: name, operator: "ABCDEF"[at]!, region: "", address: "", retired: false }));
  return emailViewOf({ servers, failed: servers.filter(({ problem }) => problem) }, { custodian: nodes });
}

test("EmailView_AddressesThatDiffer_CountsAsMissingOnlyAtServersThatAnsweredAndSendMail", () => {
  const view = viewOf(
    { sendsMail: true, addresses: [present("anna"), present("thief"), removed("old", 5)] },
    { sendsMail: true, addresses: [present("anna"), removed("thief", 7), removed("old", 9)] },
    { problem: "unreachable" },
    {},
  );

  expect(view.present).toMatchObject([
    { address: "anna", missingAt: [] },
    { address: "thief", at: [{ operator: "A" }], missingAt: [{ operator: "B" }] },
  ]);
  expect(view.removed).toEqual([{ address: "old", ends: 9 }]);
});

test("EmailView_EachServer_SaysWhetherItWillWarnAlsoAfterAFailedChange", () => {
  const { servers } = viewOf(
    { sendsMail: true, addresses: [present("anna")], problem: "delayed" },
    { sendsMail: true, addresses: [removed("anna", 1)] },
    { hasWebhook: true },
    {},
    { role: "vault", problem: "faulty" },
  );

  expect(servers.map(({ operator, state, failure }) => [operator, state, failure].join())).toEqual([
    "A,mail,delayed",
    "B,noAddress,",
    "C,app,",
    "D,none,",
    ",faulty,faulty",
  ]);
});

test("EmailView_ServersThatTellNobody_IsNotOffered", () => {
  expect(viewOf({}, { problem: "unreachable" }).isOffered).toBe(false);
  expect(viewOf({}, { hasWebhook: true })).toMatchObject({ isOffered: true, sendsMail: false });
  expect(viewOf({ problem: "unreachable" }, { problem: "refused" })).toMatchObject({ isOffered: true, sendsMail: false });
});
