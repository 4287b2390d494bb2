import { expect, test } from "vitest";
import { changeForgottenSecret } from "../../src/entries/new-key.js";
import { NEW_SECRET, Owner, THIRD_SECRET } from "../harness/owner.js";
import { Walker } from "../harness/walker.js";

test("Theft_AndThenAForgottenSecret_LeaveTheOwnerWithEverythingAndTheThiefWithNothing", async () => {
  const owner = await Owner.at("custodians");
  const thief = await owner.person.loseLogin();
  const walker = new Walker(owner);

  const root = await walker.walk();

  expect(walker.asked).toEqual(["present secret", "new secret"]);
  await expect(thief.recover(NEW_SECRET)).rejects.toMatchObject({ name: "TokenRejectedError" });

  const servers = { custodians: await owner.person.custody(), vault: await owner.person.vaultOptions() };
  expect((await changeForgottenSecret({ ...servers, root }, THIRD_SECRET))?.privateKey).toEqual(root);

  await expect(owner.person.recover(NEW_SECRET)).rejects.toMatchObject({ name: "WrongSecretError" });
  await owner.expectSafe(THIRD_SECRET);
});
