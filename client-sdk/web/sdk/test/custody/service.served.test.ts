// Stage: web-rest
import { expect, test } from "vitest";
import { randomBytes } from "../../src/base/bytes.js";
import { CustodianSet, ServiceCustody } from "../../src/entries/custody.js";
import { PATIENT, realm, User } from "../harness/user.js";
import { SECRET } from "./enrolled.js";

/** As keys.md has it. */
const PUBLIC_SECRET = "custodian/v1 the service keeps this key";

function serviceOf(user: User): ServiceCustody {
  return new ServiceCustody(CustodianSet.parse(realm.service, { trust: "browser" }), { token: (node) => user.token(node), ...PATIENT });
}

test("Service_EvenIfGivenASecret_UsesOnlyThePublicOne", async () => {
  const [user, key] = [new User(), randomBytes(32)];

  const { record } = await serviceOf(user).enroll(key, SECRET as never);

  expect(record.maxAttempts).toBe(100);
  expect((await serviceOf(user).recover(SECRET as never)).privateKey).toEqual(key);
  expect((await user.device({}, realm.service).recover(PUBLIC_SECRET)).privateKey).toEqual(key);
  await expect(user.device({}, realm.service).recover(SECRET)).rejects.toMatchObject({ name: "WrongSecretError" });
  expect((await user.device().describe()).record).toBeUndefined();
});

test("Enroll_WithCustodiansUnderThePublicSecret_IsRefused", async () => {
  await expect(new User().device().enroll(randomBytes(32), PUBLIC_SECRET)).rejects.toMatchObject({ problem: "common" });
});

test("Service_WithTwoKeys_GivesEitherAndDeletesBoth", async () => {
  const [service, first, second] = [serviceOf(new User()), randomBytes(32), randomBytes(33)];
  await service.enroll(first);
  await service.add(await service.recover(), second);

  for (const key of [first, second]) {
    const recovered = await service.recover({ accept: ({ length }) => length === key.length });
    await recovered.settlement;
    expect(recovered.privateKey).toEqual(key);
  }
  expect((await service.delete()).isComplete).toBe(true);
  expect(await service.describe()).toMatchObject({ absence: { name: "RecordNotFoundError" }, leftovers: [] });
});
