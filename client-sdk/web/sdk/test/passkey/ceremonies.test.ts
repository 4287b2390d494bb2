import { afterEach, expect, test, vi } from "vitest";
import { fromBase64Url } from "../../src/base/base64.js";
import { createPasskey, touchPasskey } from "../../src/entries/passkey.js";
import { drawPasskey } from "./touches.js";

const OPTIONS = { rpId: "vault.example", appName: "Acme", userName: "anna" };

afterEach(() => void vi.unstubAllGlobals());

/**
 * A password manager with one passkey, in an early Safari 26. As 1Password, it answers only `eval`, and with a plain array. Its output is
 * the salt itself.
 * @returns The inputs of each prompt.
 */
function passwordManager(credential: string, { hasPrf = true } = {}): AuthenticationExtensionsPRFInputs[] {
  const prompts: AuthenticationExtensionsPRFInputs[] = [];
  const rawId = fromBase64Url(credential);
  async function get({ publicKey }: CredentialRequestOptions) {
    const prf = publicKey!.extensions!.prf!;
    prompts.push(prf);
    const results = hasPrf && prf.eval ? { first: [...(prf.eval.first as Uint8Array)] } : undefined;
    return { rawId, getClientExtensionResults: () => ({ prf: { results } }) };
  }
  vi.stubGlobal("navigator", { credentials: { create: async () => ({ rawId }), get } });
  vi.stubGlobal("PublicKeyCredential", { signalUnknownCredential: () => new Promise(() => undefined) });
  return prompts;
}

test("TouchPasskey_OnePasskey_SendsOnlyEval", async () => {
  const { credential, salt } = drawPasskey()();
  const prompts = passwordManager(credential);

  const { output } = await touchPasskey([{ credential, salt }], OPTIONS);

  expect([[...output], prompts.map(Object.keys)]).toEqual([[...fromBase64Url(salt)], [["eval"]]]);
});

test("TouchPasskey_SeveralAndTheChosenOneAnswersOnlyEval_AsksItAgainWithItsOwnSalt", async () => {
  const [other, chosen] = [drawPasskey()(), drawPasskey()()];
  const prompts = passwordManager(chosen.credential);

  const { output } = await touchPasskey([other, chosen], OPTIONS);

  expect([[...output], prompts.map(Object.keys)]).toEqual([[...fromBase64Url(chosen.salt)], [["evalByCredential"], ["eval"]]]);
});

test("CreatePasskey_NoPrfAndTheSignalNeverEnds_FailsAtOnce", async () => {
  passwordManager(drawPasskey()().credential, { hasPrf: false });

  await expect(createPasskey(OPTIONS)).rejects.toMatchObject({ failure: "noPrf" });
});
