#!/usr/bin/python3
"""Reads and writes the objects of a vault with the independent implementation in custodian_vault.

Usage: check_vault.py read [VECTORS.json]    checks every object; prints a line for each mismatch, and exits 1 on any
       check_vault.py write VECTORS.json     writes new objects under new keys, in the same form
docs/spec/vault.md describes the file.
"""

import json
import os
import sys
from pathlib import Path

from check_vectors import Report
from custodian_vault import content, jose, jwk, objects
from custodian_vault.text import Rejected, b64, compact, digest, pad, unb64, unpad

DEFAULT = Path(__file__).resolve().parents[2] / "docs/spec/vectors/vault.json"
ISSUER, TIME = "https://login.example", 1_700_000_000_000


def data_of(length: int) -> bytes:
    """The content of the vectors: byte i is i mod 251."""
    return (bytes(range(251)) * (length // 251 + 1))[:length]


def user(account: dict) -> dict:
    """The two names of an account inside a vault."""
    return {"iss": account["iss"], "sub": account["sub"]}


class Reader:
    """Checks every object of one file."""

    def __init__(self, report: Report, vectors: dict):
        self.report, self.vectors, self.vault = report, vectors, vectors["vault"]
        self.owner, self.reader, self.own = vectors["owner"], vectors["reader"], unb64(vectors["own"])
        self.dek, self.manifest = unb64(vectors["dek"]), json.loads(vectors["manifest"]["payload"])

    def check(self) -> None:
        for account in (self.owner, self.reader):
            for name in ("signing", "reading"):
                self.report.equal(f"{account['sub']} {name}", jwk.thumbprint(account[name]), account[f"{name}_thumbprint"])
        for name, kind, account in (
                ("keys", "keys", self.owner), ("reader_keys", "keys", self.reader), ("manifest", "manifest", self.owner),
                ("grant", "grant", self.owner), ("withdrawal", "withdraw", self.owner), ("read", "read", self.reader),
                ("change", "change", self.owner)):
            self.check_signed(name, f"vault-{kind}+jws", account["signing"])
        self.check_rsa()
        self.check_keyring()
        self.check_attribute()
        self.check_content()
        self.check_grant()
        self.check_change()
        entry = {"vault": self.vault, "attribute": self.vectors["attribute"], **self.vectors["log_entry"]}
        self.report.equal("log_entry", b64(objects.log_entry(entry)), entry["bytes"])

    def check_signed(self, name: str, kind: str, key: dict) -> None:
        vector = self.vectors[name]
        self.report.equal(f"{name} hash", digest(vector["jws"]), vector["hash"])
        self.report.equal(name, jose.verify(kind, vector["jws"], key), json.loads(vector["payload"]))
        self.report.raises(f"{name} by another key", Rejected, jose.verify, kind, vector["jws"], jwk.new_point())
        self.report.raises(f"{name} as another object", Rejected, jose.verify, "vault-x+jws", vector["jws"], key)

    def check_rsa(self) -> None:
        key = self.reader["reading"]
        self.report.equal("RSA key without leading zeros", key, jwk.of_rsa(jwk.open_private(key).private_numbers()))
        self.report.equal("RSA key at full length", key, jwk.padded(key))
        for vector in self.vectors["short_rsa"]:
            self.report.equal("padded RSA key", jwk.padded(vector["minimal"]), vector["padded"])
            for form in ("minimal", "padded"):
                opened = jose.open_for("vault-key+jwe", vector["jwe"], [vector[form]])
                self.report.equal(f"{form} RSA key", json.loads(opened), {"dek": self.vectors["dek"]})

    def check_keyring(self) -> None:
        key = objects.keyring_key(unb64(self.vectors["root"]), self.vault)
        self.report.equal("keyring_key", b64(key), self.vectors["keyring_key"])
        ring = objects.unseal("vault-keyring+jwe", self.vectors["keyring"]["jwe"], key)
        self.report.equal("own", ring["own"], self.vectors["own"])
        self.report.equal("signing", ring["signing"], self.owner["signing"])
        self.report.equal("reading", ring["reading"], [self.owner["reading"]])
        lines = self.vectors["state"]["lines"]
        self.report.equal("state", objects.state(lines), self.vectors["state"]["hash"])
        self.report.equal("state of the keyring", ring["state"], self.vectors["state"]["hash"])
        objects.check_keys(self.vectors["reader_keys"]["jws"], ring["contacts"][0])
        self.report.raises("keys of another account", Rejected, objects.check_keys, self.vectors["keys"]["jws"],
                           ring["contacts"][0])
        invitation = json.loads(unb64(self.vectors["invitation"].removeprefix("custodian-contact:")))
        invited = {"vault": self.vault, **user(self.reader), "signing": self.reader["signing_thumbprint"]}
        self.report.equal("invitation", invitation, invited)

    def check_attribute(self) -> None:
        self.report.equal("commitment", b64(content.commitment(self.dek)), self.vectors["commitment"])
        self.report.equal("card_key", b64(content.card_key(self.dek)), self.vectors["card_key"])
        self.report.equal("commitment of the manifest", self.manifest["commitment"], self.vectors["commitment"])
        unwrapped = objects.unwrap(jose.open_with("vault-key+jwe", self.vectors["key"]["own"], self.own), self.manifest)
        self.report.equal("key", b64(unwrapped), self.vectors["dek"])
        card = self.vectors["card"]
        opened = objects.unseal("vault-card+jwe", card["jwe"], content.card_key(self.dek))
        self.report.equal("card", opened, json.loads(card["payload"]))
        self.report.equal("card of the manifest", digest(card["jwe"]), self.manifest["card"])

    def check_content(self) -> None:
        vectors, place = self.vectors["content"], (self.dek, self.vault, unb64(self.vectors["attribute"]))
        small, large = (content.encrypt(data_of(vectors[name]["length"]), *place, unb64(vectors["random"]))
                        for name in ("small", "large"))
        self.report.equal("small content", b64(small), vectors["small"]["ciphertext"])
        self.report.equal("small content of the manifest", digest(small), self.manifest["content"])
        self.report.equal("large content", digest(large), vectors["large"]["hash"])
        self.report.equal("size of the large content", len(large), vectors["large"]["size"])
        data = data_of(vectors["large"]["length"])
        self.report.true("large content decrypted", content.decrypt(large, *place) == data)
        self.report.raises("content cut after a segment", Rejected, content.decrypt, large[: content.SEGMENT], *place)

    def check_grant(self) -> None:
        grant, hashed = json.loads(self.vectors["grant"]["payload"]), self.vectors["grant"]["hash"]
        self.report.equal("manifest of the grant", grant["manifest"], self.vectors["manifest"]["hash"])
        keys = [self.reader["reading"]]
        wrapped = jose.open_for("vault-key+jwe", self.vectors["key"]["reader"], keys, hashed)
        self.report.equal("key for the reader", b64(objects.unwrap(wrapped, self.manifest)), self.vectors["dek"])
        self.report.raises("key for another grant", Rejected, jose.open_for, "vault-key+jwe",
                           self.vectors["key"]["reader"], keys, digest("another"))
        consent = self.vectors["consent"]
        of_reader = unpad(jose.open_for("vault-consent+jwe", consent["reader"], keys))
        of_owner = unpad(jose.open_with("vault-consent+jwe", consent["own"], self.own))
        self.report.equal("consent of the reader", of_reader.decode(), consent["payload"])
        self.report.equal("consent of the owner", of_owner.decode(), consent["payload"])
        self.report.equal("consent of the grant", digest(of_reader), grant["consent"])
        jws = unpad(jose.open_for("vault-ask+jwe", self.vectors["ask"]["jwe"], [self.owner["reading"]])).decode()
        asked = jose.verify("vault-ask+jws", jws, self.reader["signing"])
        self.report.equal("ask", asked, json.loads(self.vectors["ask"]["payload"]))

    def check_change(self) -> None:
        change, vectors = json.loads(self.vectors["change"]["payload"]), self.vectors
        named = {"keyring": vectors["keyring"]["hash"], "keys": vectors["keys"]["hash"]}
        put = {"manifest": vectors["manifest"]["hash"], "card": digest(vectors["card"]["jwe"]),
               "key": digest(vectors["key"]["own"]), "content": self.manifest["content"]}
        grant = {"grant": vectors["grant"]["hash"], "key": digest(vectors["key"]["reader"]),
                 "consent": digest(vectors["consent"]["reader"]), "own_consent": digest(vectors["consent"]["own"])}
        for item, expected in ((change, named), (change["put"][0], put), (change["grant"][0], grant)):
            for name, hashed in expected.items():
                self.report.equal(f"{name} of the change", item[name], hashed)


class Writer:
    """Makes new objects of every kind under new keys."""

    def __init__(self):
        self.vault, self.attribute = "vault.example", b64(os.urandom(16))
        self.root, self.own, self.dek = os.urandom(32), os.urandom(32), os.urandom(32)
        self.owner = self.new_account("anna", jwk.new_point())
        self.reader = self.new_account("bank", jwk.new_rsa(2048))
        self.vectors = {"vault": self.vault, "root": b64(self.root), "own": b64(self.own), "dek": b64(self.dek),
                        "owner": self.owner, "reader": self.reader, "attribute": self.attribute, "short_rsa": []}

    @staticmethod
    def new_account(name: str, reading: dict) -> dict:
        signing = jwk.new_point()
        return {"iss": ISSUER, "sub": name, "signing": signing, "signing_thumbprint": jwk.thumbprint(signing),
                "reading": reading, "reading_thumbprint": jwk.thumbprint(reading)}

    def write(self) -> dict:
        self.vectors["keyring_key"] = b64(objects.keyring_key(self.root, self.vault))
        self.write_keys("keys", self.owner)
        self.write_keys("reader_keys", self.reader)
        invitation = {"vault": self.vault, **user(self.reader), "signing": self.reader["signing_thumbprint"]}
        self.vectors["invitation"] = "custodian-contact:" + b64(compact(invitation))
        self.write_attribute()
        self.write_grant()
        by_grant = {"v": 1, "vault": self.vault, "grant": self.vectors["grant"]["hash"]}
        self.sign("read", "read", {**by_grant, "read": b64(os.urandom(16)), "time": TIME}, self.reader)
        self.sign("withdrawal", "withdraw", {**by_grant, "time": TIME}, self.owner)
        self.write_keyring({"name": "The bank", **invitation, "counter": 1})
        self.write_change()
        self.write_log_entry()
        return self.vectors

    def sign(self, name: str, kind: str, payload: dict, account: dict) -> None:
        jws = jose.sign(f"vault-{kind}+jws", compact(payload), account["signing"])
        self.vectors[name] = {"jws": jws, "payload": compact(payload).decode(), "hash": digest(jws)}

    def write_keys(self, name: str, account: dict) -> None:
        self.sign(name, "keys", {"v": 1, "vault": self.vault, **user(account), "counter": 1,
                                 "signing": jwk.public(account["signing"]),
                                 "reading": [jwk.public(account["reading"])]}, account)

    def write_attribute(self) -> None:
        place, random = (self.dek, self.vault, unb64(self.attribute)), os.urandom(39)
        small, large = (content.encrypt(data_of(length), *place, random) for length in (5, 1_100_000))
        self.vectors["content"] = {"random": b64(random), "small": {"length": 5, "ciphertext": b64(small)},
                                   "large": {"length": 1_100_000, "size": len(large), "hash": digest(large)}}
        self.vectors["commitment"] = b64(content.commitment(self.dek))
        self.vectors["card_key"] = b64(content.card_key(self.dek))
        card = {"name": "Reisepass №1", "type": "image/jpeg", "size": 5, "changed": TIME}
        jwe = objects.seal("vault-card+jwe", card, content.card_key(self.dek))
        self.vectors["card"] = {"jwe": jwe, "payload": compact(card).decode()}
        self.sign("manifest", "manifest", {
            "v": 1, "vault": self.vault, **user(self.owner), "attribute": self.attribute, "version": 1,
            "commitment": self.vectors["commitment"], "content": digest(small), "card": digest(jwe), "time": TIME}, self.owner)

    def write_grant(self) -> None:
        proposed = {"v": 1, "purpose": "to open an account", "controller": "Bank, 1 High Street", "kept_until": TIME + 1,
                    "withdraw": "in the app", "language": "en", "text": "The bank reads your passport – once.", "time": TIME}
        consent, reading = compact({**proposed, "salt": b64(os.urandom(32))}), self.reader["reading"]
        self.vectors["consent"] = {
            "payload": consent.decode(), "own": jose.seal("vault-consent+jwe", pad(consent), self.own),
            "reader": jose.seal_for("vault-consent+jwe", pad(consent), reading)}
        self.sign("grant", "grant", {
            "v": 1, "id": b64(os.urandom(16)), "vault": self.vault, "owner": user(self.owner),
            "reader": {**user(self.reader), "key": jwk.thumbprint(reading)}, "attribute": self.attribute, "version": 1,
            "manifest": self.vectors["manifest"]["hash"], "from": TIME, "until": TIME + 1, "consent": digest(consent)},
            self.owner)
        key = compact({"dek": b64(self.dek)})
        for_reader = jose.seal_for("vault-key+jwe", key, reading, grant=self.vectors["grant"]["hash"])
        self.vectors["key"] = {"own": jose.seal("vault-key+jwe", key, self.own), "reader": for_reader}
        ask = compact({"v": 1, "vault": self.vault, "asker": user(self.reader), "owner": user(self.owner),
                       "kind": "passport", "consent": proposed, "time": TIME})
        jws = jose.sign("vault-ask+jws", ask, self.reader["signing"])
        jwe = jose.seal_for("vault-ask+jwe", pad(jws.encode()), self.owner["reading"])
        self.vectors["ask"] = {"jwe": jwe, "payload": ask.decode()}

    def write_keyring(self, contact: dict) -> None:
        grant, manifest = self.vectors["grant"], self.vectors["manifest"]
        lines = [f"grant {json.loads(grant['payload'])['id']} {grant['hash']}\n",
                 f"attribute {self.attribute} 1 {manifest['hash']}\n"]
        self.vectors["state"] = {"lines": lines, "hash": objects.state(lines)}
        ring = {"v": 1, "counter": 1, "own": b64(self.own), "signing": self.owner["signing"],
                "reading": [self.owner["reading"]], "contacts": [contact], "state": objects.state(lines)}
        jwe = objects.seal("vault-keyring+jwe", ring, objects.keyring_key(self.root, self.vault))
        self.vectors["keyring"] = {"jwe": jwe, "hash": digest(jwe)}

    def write_change(self) -> None:
        vectors, manifest = self.vectors, json.loads(self.vectors["manifest"]["payload"])
        put = {"attribute": self.attribute, "version": 1, "manifest": vectors["manifest"]["hash"],
               "card": manifest["card"], "key": digest(vectors["key"]["own"]), "content": manifest["content"]}
        grant = {"grant": vectors["grant"]["hash"], "key": digest(vectors["key"]["reader"]),
                 "consent": digest(vectors["consent"]["reader"]), "own_consent": digest(vectors["consent"]["own"])}
        self.sign("change", "change", {
            "v": 1, "vault": self.vault, **user(self.owner), "counter": 1, "keyring": vectors["keyring"]["hash"],
            "keys": vectors["keys"]["hash"], "put": [put], "remove": [], "grant": [grant], "withdraw": []}, self.owner)

    def write_log_entry(self) -> None:
        entry = {"ms": TIME, "event": 5, "version": 1, "signed": self.vectors["read"]["hash"], "previous": 9}
        entry |= {name: b64(os.urandom(32)) for name in ("account_row", "other_account_row", "login", "previous_leaf")}
        entry["random"] = b64(os.urandom(16))
        whole = {"vault": self.vault, "attribute": self.attribute, **entry}
        self.vectors["log_entry"] = {**entry, "bytes": b64(objects.log_entry(whole))}


def main(arguments) -> int:
    path = Path(arguments[1]) if len(arguments) == 2 else DEFAULT
    if arguments[:1] == ["write"] and len(arguments) == 2:
        path.write_text(json.dumps(Writer().write(), ensure_ascii=False, indent=2) + "\n", "utf-8")
        return 0
    if arguments[:1] != ["read"] or len(arguments) > 2:
        print(__doc__, file=sys.stderr)
        return 2
    report = Report()
    Reader(report, json.loads(path.read_text("utf-8"))).check()
    print(f"{report.checks} checks, {report.failures} mismatches")
    return 1 if report.failures else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
