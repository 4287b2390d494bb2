import { expect, test } from "vitest";
import { downloadName, keyFileName } from "../src/bridge/file-names.js";

const DATA = "application/octet-stream";

test.each([
  [{ name: "Passport", type: "image/png", file: "scan.png" }, "Passport.png"],
  [{ name: "scan.PNG", type: "image/png", file: "scan.png" }, "scan.png"],
  [{ name: "Date of birth", type: "text/plain; charset=utf-8" }, "Date of birth.txt"],
  [{ name: "../..\\etc/x", type: DATA, file: "a.b/../c" }, "_.._etc_x"],
  [{ name: "..", type: DATA }, "_"],
  [{ name: "", type: DATA }, "_"],
  [{ name: "nul", type: "text/plain" }, "_nul.txt"],
  [{ name: "C:bill\u202Efdp\n. ", type: DATA }, "C_bill_fdp_"],
  [{ name: "😀".repeat(500), type: DATA }, "😀".repeat(63)],
  [{ name: "n".repeat(251), type: DATA, file: "scan.pdf" }, `${"n".repeat(251)}.pdf`],
  [{ name: "я".repeat(200), type: DATA, file: "scan.pdf" }, `${"я".repeat(125)}.pdf`],
  [{ name: `${"n".repeat(300)}.docx`, type: DATA }, `${"n".repeat(250)}.docx`],
  [{ name: `${"語".repeat(100)}.txt`, type: DATA, file: `${"語".repeat(100)}.txt` }, `${"語".repeat(83)}.txt`],
  [{ name: `con${" ".repeat(300)}x`, type: "text/plain" }, "_con.txt"],
])("FileName_OfCard%#_IsSafe", (card, expected) => {
  expect(downloadName(card)).toBe(expected);
});

test.each([
  ["Lease.txt", "scan.txt", "Lease.txt"],
  ["Lease", "scan.pdf", "Lease.pdf"],
  ["trip/day/notes.txt", "notes.txt", "notes.txt"],
  ["new scan.txt", "scan.txt", "new scan.txt"],
])("DownloadName_OfTheItem %s from the file %s_Is %s", (name, file, expected) => {
  expect(downloadName({ name, file, type: DATA })).toBe(expected);
});

test.each([
  ["alex@example.com", "vault-key-Acme-Vault-alex@example.com.txt"],
  ["../Jörg  Weiß\u202E.", "vault-key-Acme-Vault-.._Jörg-Weiß_.txt"],
  ["n".repeat(300), `vault-key-Acme-Vault-${"n".repeat(230)}.txt`],
])("KeyFileName_OfTheAccount %s_NamesServiceAndAccountSafely", (account, name) => {
  expect(keyFileName("vault-key", `Acme Vault ${account}`, ".txt")).toBe(name);
});
