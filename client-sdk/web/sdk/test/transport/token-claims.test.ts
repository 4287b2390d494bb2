import { expect, test } from "vitest";
import { checkToken } from "../../src/transport/token.js";

const CLAIMS = JSON.stringify({ aud: "node-1", iss: "https://login.example", sub: "Zoë ???>>>" });
const tokenOf = (payload: string, encoding: BufferEncoding = "utf8") => `e30.${Buffer.from(payload, encoding).toString("base64url")}.AA`;

test.each(["", " ", "  "])("CheckToken_PayloadOfAnyLength_GivesItsUser: %j", (blanks) => {
  expect(checkToken(tokenOf(CLAIMS + blanks), "node-1", "sub").subject).toBe("Zoë ???>>>");
});

test.each([
  ["no payload", tokenOf("")],
  ["null", tokenOf("null")],
  ["a list", tokenOf("[]")],
  ["no JSON", tokenOf("{")],
  ["no UTF-8", tokenOf(CLAIMS, "latin1")],
  ["five parts", `${tokenOf(CLAIMS)}.AA.AA`],
  ["a second line", `${tokenOf(CLAIMS)}\nAA`],
])("CheckToken_NoJwt_IsRefused: %s", (_, token) => {
  expect(() => checkToken(token, "node-1", "sub")).toThrow("should be a JWT");
});
