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

test("DecodeFile_EachEncoding_GivesTheSameInvitation", () => {
  for (const text of [file, `\ufeff${file}`]) {
    const utf32 = () => Buffer.from(Uint32Array.from(text, (letter) => letter.codePointAt(0)!).buffer);
    const utf16 = () => Buffer.from(text, "utf16le");
    for (const bytes of [bytesOf(text), utf16(), utf16().swap16(), utf32(), utf32().swap32(), Buffer.from(file, "latin1")]) {
      expect(readContactFile(decodeFile(bytes))).toEqual(other);
    }
  }
});

test("FindInvitation_AnyByteIsChanged_GivesAnInvitationOrAFieldError", () => {
  const draws = new Draws("invitations");
  for (let round = 0; round < 1000; round++) {
    const text = decodeFile(draws.mutate(draws.pick([bytesOf(link), bytesOf(file), Buffer.from(file, "utf16le"), new Uint8Array(9)])));
    let found;
    try {
      found = findInvitation(text, own);
    } catch (thrown) {
      expect(thrown).toBeInstanceOf(FieldError);
      continue;
    }
    expect(findInvitation(linkOf(found), own)).toEqual(found);
  }
});
