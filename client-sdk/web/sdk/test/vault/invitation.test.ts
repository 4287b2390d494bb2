import { expect, test } from "vitest";
import { bytesOf } from "../../src/base/bytes.js";
import { FieldError } from "../../src/base/json.js";
import { contactFileOf, decodeFile, findInvitation, linkOf, readContactFile } from "../../src/vault/formats/invitation.js";
import { Draws } from "../harness/draws.js";
import { readJson } from "../harness/repository.js";

const vectors = readJson("docs/spec/vectors/vault.json");
const own = { vault: vectors.vault, iss: "https://login.example", sub: "me", signing: vectors.owner.signing_thumbprint };
const other = { ...own, sub: 'Zoë "}" \\' };
const [link, file] = [linkOf(other), contactFileOf(other)];

test("FindInvitation_Vector_IsWrittenTheSameWay", () => {
  expect(linkOf(findInvitation(vectors.invitation, own))).toBe(vectors.invitation);
});

test.each([
  ["with a capital", `C${link.slice(1)}\n`],
  ["with a full stop", `${link}.`],
  ["among other output", `your invitation:\n${link}\nyou have no contacts yet\n`],
  ["wrapped and quoted", link.replace(/.{72}/g, "$&\r\n> ")],
  ["with a dash and an escaped colon", link.replace("-contact:", "–contact%3A")],
  ["twice", `<a href="${link}">${link}</a>`],
  ["above the reader's own", `${link}\n> ${linkOf(own)}`],
  ["in other JSON", JSON.stringify({ invitation: link })],
  ["a file with a byte-order mark", `\ufeff${file}\r\n`],
  ["a file in a message", `Here is custodian-contact.json: ${JSON.stringify(other, null, 2)} Regards`],
])("FindInvitation_AsMailAndChatLeaveIt_FindsIt: %s", (_, text) => {
  expect(findInvitation(text, own)).toEqual(other);
});

test.each([
  ["", /begins with/],
  [file.slice(0, -1).replace("}", ""), /whole contact file/],
  [link.slice(0, -9), /cut off/],
  [`${link} ${linkOf({ ...other, sub: "third" })}`, /2 different/],
  [file.replace('"signing"', '"sub":"x","signing"'), /given once/],
  [`custodian-contact:ey${"J".repeat(5_000_000)}`, /cut off/],
])("FindInvitation_NoneOrDamagedOrSeveral_SaysWhich: %#", (text, phrase) => {
  expect(() => findInvitation(text, own)).toThrow(phrase);
});

test("ReadContactFile_PageWithALinkOrAFile_IsRefused", () => {
  for (const page of [link, `<p>${file}</p>`]) {
    expect(() => readContactFile(page)).toThrow(FieldError);
  }
});

test("DecodeFile_Utf8OrAByteOrderMark_GivesTheSameInvitation", () => {
  const utf16 = () => Buffer.from(`\ufeff${file}`, "utf16le");
  for (const bytes of [bytesOf(file), bytesOf(`\ufeff${file}`), utf16(), utf16().swap16()]) {
    expect(readContactFile(decodeFile(bytes))).toEqual(other);
  }
});

test("DecodeFile_AnotherEncoding_NamesTheAcceptedOnes", () => {
  expect(() => decodeFile(Buffer.from(file, "latin1"))).toThrow(/UTF-8, or in UTF-16/);
});

test("FindInvitation_AnyByteIsChanged_GivesAnInvitationOrAFieldError", () => {
  const draws = new Draws("invitations");
  for (let round = 0; round < 1000; round++) {
    const bytes = draws.mutate(draws.pick([bytesOf(link), bytesOf(file), Buffer.from(`\ufeff${file}`, "utf16le"), new Uint8Array(9)]));
    let found;
    try {
      found = findInvitation(decodeFile(bytes), own);
    } catch (thrown) {
      expect(thrown).toBeInstanceOf(FieldError);
      continue;
    }
    expect(findInvitation(linkOf(found), own)).toEqual(found);
  }
});
