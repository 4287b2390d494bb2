import { decodeJwt } from "jose";
import { afterEach, expect, test, vi } from "vitest";
import { randomBytes } from "../../src/base/bytes.js";
import { CustodianLogin, type OpenIdOptions, OpenIdTokens } from "../../src/entries/login.js";
import { defaultStore } from "../../src/login/login-store.js";
import { VaultClient } from "../../src/entries/vault.js";
import { logInAt } from "../harness/person-at-provider.js";
import { realm, User } from "../harness/user.js";

const SECRET = "four words make sense";

function tab(options: Partial<OpenIdOptions> = {}): OpenIdTokens {
  const login = CustodianLogin.parse({ issuer: realm.provider, client_id: "custody", bound: true }, { allowPlainLoopback: true });
  return new OpenIdTokens(login, { redirectUri: "http://127.0.0.1:1/", ...options });
}

async function loggedIn(name: string = crypto.randomUUID(), options?: Partial<OpenIdOptions>): Promise<OpenIdTokens> {
  const tokens = tab(options);
  await tokens.finishLogIn(await logInAt(await tokens.beginLogIn(), name));
  return tokens;
}

/** A provider that changes one of its answers. */
function changing(path: string, change: (answer: any) => unknown): typeof fetch {
  return async (url, request) => {
    const answer = await (await fetch(url, request)).json();
    return Response.json(String(url).includes(path) ? (change(answer), answer) : answer);
  };
}

afterEach(() => void vi.useRealTimers());

test("Token_OnlyForOneUserAndAnotherTabLogsInAnother_IsRefused", async () => {
  const store = defaultStore("shared");
  const tokens = tab({ store, onlyFor: await (await loggedIn("anna", { store })).user() });
  const tokenForNode = () => tokens.forNodes().token("node-1");
  await tokenForNode();

  await loggedIn("ben", { store });
  await expect(tokenForNode()).rejects.toMatchObject({ name: "LoginError", failure: "ended" });
  await expect(tokens.forVault({ id: "vault" }).token("vault")).rejects.toMatchObject({ name: "LoginError", failure: "ended" });

  await loggedIn("anna", { store });
  expect(decodeJwt(await tokenForNode()).sub).toBe("anna");
});

test("LogIn_OnceOnEachDevice_ServesAllNodesAndTheVault", async () => {
  const [harness, root] = [new User(), randomBytes(32)];
  const vaultOf = (tokens: OpenIdTokens) => harness.vaultOptions(tokens.forVault(harness.vaultOptions().vault));
  const phone = await loggedIn(harness.subject);
  await harness.device(phone.forNodes()).enroll(root, SECRET);
  await (await VaultClient.open(root, vaultOf(phone))).put("1990-04-17", { name: "Date of birth" });

  const laptop = await loggedIn(harness.subject);
  const recovered = await harness.device(laptop.forNodes()).recover(SECRET);

  expect((await VaultClient.open(recovered.privateKey, vaultOf(laptop))).list()).toHaveLength(1);
  expect(await laptop.user()).toMatchObject({ issuer: realm.provider, subject: harness.subject });
  await recovered.settlement;
});

test("FinishLogIn_InAnotherTabAndAfterAReload_IsTheSameLogin", async () => {
  const store = defaultStore("shared");
  const [first] = [await tab({ store }).beginLogIn(), await tab({ store }).beginLogIn()];
  const answer = await logInAt(first, "anna");

  const users = [await tab({ store }).finishLogIn(answer), await tab({ store }).finishLogIn(answer)];

  expect(users.map(({ subject }) => subject)).toEqual(["anna", "anna"]);
  expect([tab().isAnswer(answer), tab().isAnswer("https://app.example/?state=x")]).toEqual([true, false]);
});

test("FinishLogIn_AnswerToSomebodyElsesLogin_IsRefused", async () => {
  const victim = tab();
  const own = await victim.beginLogIn();
  const foreign = await logInAt(await tab().beginLogIn(), "mallory");

  await expect(victim.finishLogIn(foreign)).rejects.toMatchObject({ failure: "unexpected" });
  foreign.searchParams.set("state", own.searchParams.get("state")!);
  await expect(victim.finishLogIn(foreign)).rejects.toMatchObject({ failure: "unexpected" });
  expect(await victim.user()).toBeUndefined();
});

test("FinishLogIn_IdTokenHasAnotherNonce_IsRefused", async () => {
  const tokens = tab();
  const address = await tokens.beginLogIn();
  address.searchParams.set("nonce", "another");

  await expect(tokens.finishLogIn(await logInAt(address, "anna"))).rejects.toThrow("nonce");
});

test("FinishLogIn_UserDeclines_SaysSo", async () => {
  const tokens = tab();
  const parameters = new URLSearchParams({
    error: "access_denied",
    iss: realm.provider,
    state: (await tokens.beginLogIn()).searchParams.get("state")!,
  });

  await expect(tokens.finishLogIn(`http://127.0.0.1:1/?${parameters}`)).rejects.toMatchObject({ failure: "denied" });
});

test("BeginLogIn_ProviderNamesAScriptOrIsDown_IsRefused", async () => {
  const scripted = changing("openid-configuration", (answer) => (answer.authorization_endpoint = "javascript:void(0)"));

  await expect(tab({ fetch: scripted }).beginLogIn()).rejects.toMatchObject({ failure: "misconfigured" });
  await expect(tab({ fetch: () => Promise.reject(new TypeError("offline")) }).beginLogIn()).rejects.toMatchObject({
    failure: "unavailable",
  });
});

test("Describe_ClockIsAnHourAhead_NamesTheClock", async () => {
  const tokens = await loggedIn();
  expect(await tokens.isAboutToEnd()).toBe(false);
  vi.useFakeTimers({ toFake: ["Date"], now: Date.now() + 3_600_000 });

  const { nodes } = await new User().device(tokens.forNodes()).describe();

  expect(nodes.get("node-1")!.explanation).toMatch(/clock is \d+ minutes ahead/);
  expect([await tokens.isAboutToEnd(), await tokens.isAboutToEnd("vault")]).toEqual([true, false]);
});

test("LogOut_InAnotherTab_EndsTheTokens", async () => {
  const store = defaultStore("shared");
  const tokens = await loggedIn("anna", { store });
  await tokens.forNodes().token("node-1");

  await tab({ store }).logOut();

  await expect(tokens.forNodes().token("node-1")).rejects.toMatchObject({ failure: "ended" });
});
