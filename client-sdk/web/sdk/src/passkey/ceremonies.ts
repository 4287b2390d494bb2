/** The browser's prompts. They need the window. The JSON of a credential has the PRF's output, so no credential leaves this file. */
import { fromBase64Url, toBase64Url } from "../base/base64.js";
import { randomBytes, unshared } from "../base/bytes.js";
import { PasskeyError } from "./errors.js";

/** Names a passkey, and the input for its PRF. Both are in base64url, and neither is secret. */
export interface PasskeyInput {
  readonly credential: string;
  readonly salt: string;
}

/** What a passkey has answered. To hand it to a worker, transfer `output.buffer`: then the page keeps no copy. */
export interface PasskeyTouch extends PasskeyInput {
  readonly rpId: string;
  /** As secret as the root. `sealRoot` and `openRoot` zero it. */
  readonly output: Uint8Array<ArrayBuffer>;
}

export interface PasskeyOptions {
  /** The passkey works only for this domain. Default the page's host name. */
  readonly rpId?: string;
  readonly signal?: AbortSignal;
}

export interface NewPasskeyOptions extends PasskeyOptions {
  /** The authenticator shows both names beside the passkey. */
  readonly appName: string;
  readonly userName: string;
  /** The user's present passkeys. An authenticator that has one of them makes no other. */
  readonly exclude?: readonly Pick<PasskeyInput, "credential">[];
}

const OUTPUT_SIZE = 32;

/** ES256, EdDSA and RS256. Nobody checks a passkey's signature, so any of them will do. */
const ALGORITHMS = [-7, -8, -257];

/** Whether the browser has passkeys at all. Only a touch shows whether an authenticator has PRF. */
export function canUsePasskeys(): boolean {
  return "PublicKeyCredential" in globalThis;
}

/**
 * Makes a passkey, and asks it once. So the user sees two prompts: only the second shows what the passkey will answer later.
 * @throws {PasskeyError}
 */
export async function createPasskey(options: NewPasskeyOptions): Promise<PasskeyTouch> {
  const made = await makePasskey(options);
  try {
    return await touchPasskey([made], options);
  } catch (thrown) {
    await forgetPasskey(made.credential, options);
    throw thrown;
  }
}

/**
 * Only the first prompt of {@link createPasskey}, for a page that lets the user repeat the second one.
 * @throws {PasskeyError}
 */
export async function makePasskey(options: NewPasskeyOptions): Promise<PasskeyInput> {
  const { appName, userName, exclude = [], rpId = location.hostname, signal } = options;
  const publicKey: PublicKeyCredentialCreationOptions = {
    rp: { id: rpId, name: appName },
    // With an id that it knows, an authenticator would overwrite the earlier passkey.
    user: { id: unshared(randomBytes(32)), name: userName, displayName: userName },
    challenge: unshared(randomBytes(32)),
    pubKeyCredParams: ALGORITHMS.map((alg) => ({ type: "public-key", alg })),
    excludeCredentials: exclude.map(({ credential }) => descriptorOf(credential)),
    authenticatorSelection: { residentKey: "preferred", userVerification: "required" },
    extensions: { prf: {} },
  };
  const credential = idOf(await prompt(() => navigator.credentials.create({ publicKey, signal }), signal));
  return { credential, salt: toBase64Url(randomBytes(32)) };
}

/**
 * Asks for any one of the passkeys, in one prompt. If there are several, some password managers need a second one.
 * @param inputs Slots or sealed roots. If several have one credential, the salt of the first one counts. So list `older` slots first: a
 * thief who has reset the vault can name the same credential with another salt.
 * @throws {PasskeyError}
 */
export async function touchPasskey(inputs: readonly PasskeyInput[], options: PasskeyOptions = {}): Promise<PasskeyTouch> {
  const { rpId = location.hostname, signal } = options;
  const salts = new Map(inputs.toReversed().map(({ credential, salt }) => [credential, salt]));
  if (salts.size === 0) {
    throw new RangeError("inputs should name at least one passkey");
  }
  const publicKey: PublicKeyCredentialRequestOptions = {
    rpId,
    challenge: unshared(randomBytes(32)),
    allowCredentials: [...salts.keys()].map(descriptorOf),
    userVerification: "required",
    extensions: { prf: prfInputsOf(salts) },
  };
  const answer = await prompt(() => navigator.credentials.get({ publicKey, signal }), signal);
  const credential = idOf(answer);
  const salt = salts.get(credential);
  const output = new Uint8Array((answer.getClientExtensionResults().prf?.results?.first ?? []) as ArrayBuffer);
  if (salt === undefined || output.length !== OUTPUT_SIZE) {
    output.fill(0);
    if (salt !== undefined && salts.size > 1) {
      return touchPasskey([{ credential, salt }], options);
    }
    throw new PasskeyError("noPrf", "the authenticator gave no output of the extension PRF");
  }
  return { rpId, credential, salt, output };
}

/** Tells the browser that a passkey opens nothing any more. Some browsers then delete it; the others do nothing. It never fails. */
export function forgetPasskey(credential: string, { rpId = location.hostname }: PasskeyOptions = {}): Promise<void> {
  if (canUsePasskeys() && "signalUnknownCredential" in PublicKeyCredential) {
    // Early versions of Safari 26 never settle this promise: https://github.com/WebKit/WebKit/pull/55585
    PublicKeyCredential.signalUnknownCredential({ rpId, credentialId: credential }).catch(() => undefined);
  }
  return Promise.resolve();
}

/**
 * 1Password on iOS fails on `evalByCredential`, so only several passkeys use it. Both forms give the same output.
 * See https://github.com/avibe-bot/avibe/pull/797
 */
function prfInputsOf(salts: ReadonlyMap<string, string>): AuthenticationExtensionsPRFInputs {
  const inputs = [...salts].map(([credential, salt]) => [credential, { first: bufferOf(salt) }] as const);
  return inputs.length === 1 ? { eval: inputs[0]?.[1] } : { evalByCredential: Object.fromEntries(inputs) };
}

async function prompt(ask: () => Promise<Credential | null>, signal: AbortSignal | undefined): Promise<PublicKeyCredential> {
  if (!canUsePasskeys()) {
    throw new PasskeyError("unsupported", "there are no passkeys here; they need the window of a page on https or localhost");
  }
  const answer = await ask().catch((thrown: unknown) => {
    signal?.throwIfAborted();
    throw thrown instanceof DOMException ? errorOf(thrown) : thrown;
  });
  if (!answer) {
    throw new PasskeyError("notGiven", "the browser gave no passkey");
  }
  return answer as PublicKeyCredential;
}

function errorOf({ name, message }: DOMException): PasskeyError {
  const isUnsupported = ["NotSupportedError", "SecurityError", "ConstraintError"].includes(name);
  return new PasskeyError(isUnsupported ? "unsupported" : name === "InvalidStateError" ? "duplicate" : "notGiven", `${name}: ${message}`);
}

function idOf({ rawId }: PublicKeyCredential): string {
  return toBase64Url(new Uint8Array(rawId));
}

function descriptorOf(credential: string): PublicKeyCredentialDescriptor {
  return { type: "public-key", id: bufferOf(credential) };
}

function bufferOf(base64Url: string): Uint8Array<ArrayBuffer> {
  return unshared(fromBase64Url(base64Url));
}
