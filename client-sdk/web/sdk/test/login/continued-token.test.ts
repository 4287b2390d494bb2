import { decodeJwt } from "jose";
import { expect, test } from "vitest";
import { CustodianLogin, wrapAccessToken } from "../../src/entries/login.js";
import { readJson } from "../harness/repository.js";

const { continues, header, cases } = readJson("docs/spec/vectors/continued-token-v1.json");
const FILE = { issuer: "https://new.example", client_id: "custodian", bound: true };
const former = CustodianLogin.parse({ ...FILE, continues }).continues!;

test.each<any>(cases)("WrapAccessToken_Vector_HasItsOutcome: $name", ({ token, outcome, payload }) => {
  const wrap = () => wrapAccessToken(`${token}\n`, former);
  if (outcome === "refused") {
    expect(wrap).toThrow("former_sub");
  } else if (outcome === "unchanged") {
    expect(wrap()).toBe(token);
  } else {
    expect([wrap().split(".")[0], decodeJwt(wrap()), wrap().split(".")[2]]).toEqual([header, payload, "none"]);
    expect(wrapAccessToken(wrap(), former)).toBe(wrap());
  }
});

test("Parse_ContinuesWithoutItsClaim_NamesTheField", () => {
  expect(() => CustodianLogin.parse({ ...FILE, continues: { issuer: continues.issuer } })).toThrow("continues.subject_claim");
});
