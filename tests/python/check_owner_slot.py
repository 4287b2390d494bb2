#!/usr/bin/python3
"""Reads and writes the vector of an owner slot with the independent implementation in custodian_vault.

Usage: check_owner_slot.py read VECTOR.json     prints a line for each mismatch, and exits 1 on any
       check_owner_slot.py write VECTOR.json    writes a new slot under new keys, in the same form
docs/spec/new-key.md describes the file.
"""

import os
import sys

from check_slot import described, run
from check_vectors import Report
from custodian_vault import jwk, owner_slot, slot
from custodian_vault.text import Rejected, b64, unb64


def write() -> dict:
    """The names are not all ASCII, so that a length in characters gives another key."""
    signing, root, owner_key = jwk.new_point(), os.urandom(32), unb64(jwk.new_point()["d"])
    fields = {
        "vault": "vault.example",
        "iss": "https://login.example",
        "sub": "zoë",
        "change": b64(os.urandom(32)),
        "set": "set.example.again-1",
        "record": b64(os.urandom(16)),
    }
    jws = owner_slot.sign(fields, root, owner_key, signing)
    return {
        **fields,
        "signing": signing,
        "root": b64(root),
        "kek": b64(owner_slot.key_of(fields, root)),
        "owner_key": b64(owner_key),
        "id": slot.id_of(jws),
        "slot": described(jws),
    }


def check(report: Report, vector: dict) -> None:
    jws, root = vector["slot"]["jws"], unb64(vector["root"])
    report.equal("slot", described(jws), vector["slot"])
    fields = owner_slot.verify(jws, vector["signing"])
    for name in sorted(fields.keys() - {"v", "key"}):
        report.equal(name, fields[name], vector[name])
    report.equal("kek", b64(owner_slot.key_of(fields, root)), vector["kek"])
    report.equal("owner_key", b64(owner_slot.open_key(fields, root)), vector["owner_key"])
    report.raises("key under another root", Rejected, owner_slot.open_key, fields, bytes(32))
    report.raises("key of another set", Rejected, owner_slot.open_key, {**fields, "set": "set.example"}, root)
    report.raises("slot by another key", Rejected, owner_slot.verify, jws, jwk.new_point())
    report.equal("id", slot.id_of(jws), vector["id"])


if __name__ == "__main__":
    sys.exit(run(sys.argv[1:], __doc__, write, check))
