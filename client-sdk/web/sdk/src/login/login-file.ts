import * as v from "valibot";
import { readFile, textThat, wholeNumber } from "../base/json.js";
import { isProtected, type TrustOptions } from "../transport/address.js";
import type { SubjectClaim } from "../transport/token.js";

const Printable = textThat((text) => /^[ -~]+$/.test(text), "a text of printable ASCII characters");
const Life = wholeNumber(60, 86400);

/** The issuer whose accounts a new provider continues. Accounts keep the former issuer and subject as their name. */
export interface FormerIssuer {
  readonly issuer: string;
  /** The claim of the new provider's tokens that has the former subject. */
  readonly subjectClaim: string;
}

/** How the users of a set log in, as `login.json` says. A browser takes only its short form, the bound login. */
export class CustodianLogin {
  private constructor(
    readonly issuer: string,
    readonly clientId: string,
    readonly scope: string,
    readonly subjectClaim: SubjectClaim,
    /** Google gives one to public clients. It is no secret. */
    readonly clientSecret: string | undefined,
    readonly prompt: string | undefined,
    /** How long nodes and vault take a login, in seconds. */
    readonly lives: { readonly custody: number; readonly vault: number },
    /** Undefined if the login has never moved. */
    readonly continues: FormerIssuer | undefined,
    /** @internal */
    readonly trust: TrustOptions,
  ) {}

  /**
   * @param file The file's text, or its parsed JSON.
   * @throws {FieldError} It names the first field that is wrong.
   */
  static parse(file: string | object, options: TrustOptions = {}): CustodianLogin {
    const form = v.strictObject({
      bound: v.literal(true, "true: a browser takes only the bound login"),
      issuer: textThat((text) => isProtected(text, options), "an https address"),
      client_id: Printable,
      scope: v.optional(
        v.pipe(
          Printable,
          v.check((scope) => scope.split(" ").includes("openid"), "scopes with openid among them"),
        ),
      ),
      subject_claim: v.optional(v.picklist(["sub", "oid"]), "sub"),
      client_secret: v.optional(Printable),
      prompt: v.optional(Printable),
      login_life_s: v.optional(Life, 3600),
      vault_login_life_s: v.optional(Life, 43200),
      // The servers refuse a claim that users can set themselves.
      continues: v.optional(v.strictObject({ issuer: Printable, subject_claim: Printable })),
      // Only the command line listens on a port.
      ports: v.optional(v.unknown()),
    });
    const read = readFile(form, file);
    const former = read.continues && { issuer: read.continues.issuer, subjectClaim: read.continues.subject_claim };
    const scope = read.scope ?? ((former?.subjectClaim ?? read.subject_claim) === "oid" ? "openid profile" : "openid");
    const lives = { custody: read.login_life_s, vault: read.vault_login_life_s };
    return new CustodianLogin(
      read.issuer,
      read.client_id,
      scope,
      read.subject_claim,
      read.client_secret,
      read.prompt,
      lives,
      former,
      options,
    );
  }
}
