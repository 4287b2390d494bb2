import { expect, test } from "vitest";
import { changeAddresses } from "../../src/entries/custody.js";
import { Line } from "../harness/line.js";
import { User } from "../harness/user.js";

test("ChangeAddresses_RealServersThatSendNoMail_GivesThemNoAddress", async () => {
  const [user, { fetch, calls }] = [new User(), new Line()];
  const servers = { custodians: user.device({ fetch }).forRestart(2), vault: user.vaultOptions({ fetch }) };

  const overview = await changeAddresses(servers, { add: ["anna@example.com"] });

  expect(overview.servers).toMatchObject(Array(6).fill({ sendsMail: false, hasWebhook: false, addresses: [], problem: undefined }));
  expect(new Set(calls.map(({ method }) => method))).toEqual(new Set(["GetNotices"]));
});
