/** Why a passkey gave no output. */
export type PasskeyFailure =
  /** The user cancelled, or has none of the passkeys. A browser does not tell which. */
  | "notGiven"
  /** This browser or page cannot use passkeys. A page needs https or `localhost`, and a host name that is no IP address. */
  | "unsupported"
  /** The authenticator lacks the extension PRF, so its passkeys can keep no key. */
  | "noPrf"
  /** The authenticator already has one of the passkeys in `exclude`. */
  | "duplicate";

export class PasskeyError extends Error {
  override readonly name = "PasskeyError";

  /** @internal */
  constructor(
    readonly failure: PasskeyFailure,
    message: string,
  ) {
    super(message);
  }
}
