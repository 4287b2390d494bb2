import { expect, test } from "vitest";
import { CustodianAccount } from "../../src/entries/account.js";
import { PATIENT, realm, User } from "../harness/user.js";

test("Look_EachServerRejectsItsFirstToken_AsksOnceMoreForEach", async () => {
  const [user, asked] = [new User(), [] as string[]];
  const token = async (server: string) => {
    const isFirst = !asked.includes(server);
    asked.push(server);
    const good = await user.token(server);
    return isFirst ? good.replace(/[^.]+$/, (signature) => "A".repeat(signature.length)) : good;
  };
  const options = { ...PATIENT, trust: "browser" } as const;
  const account = await CustodianAccount.fromFiles({ custodians: realm.set, vault: realm.vault }, token, options);
  const servers = asked.splice(0);

  expect(await account.look()).toMatchObject({ status: "new" });

  expect(asked.sort()).toEqual([...servers, ...servers].sort());
});
