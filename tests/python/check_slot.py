#!/usr/bin/python3
"""Reads and writes the vector of a passkey's slot with the independent implementation in custodian_vault.

Usage: check_slot.py read VECTOR.json     prints a line for each mismatch, and exits 1 on any
       check_slot.py write VECTOR.json    writes a new slot under new keys, in the same form
docs/spec/passkeys.md describes the file.
"""

import json
import os
import sys
from collections.abc import Callable
from pathlib import Path

from check_vectors import Report
from custodian_vault import jwk, slot
from custodian_vault.text import Rejected, b64, digest, unb64


def described(jws: str) -> dict:
    return {"jws": jws, "payload": slot.payload_of(jws).decode(), "hash": digest(jws)}


def write() -> dict:
    """The names are not all ASCII, so that a length in characters gives another key."""
    signing, root, prf, rp_id = jwk.new_point(), os.urandom(32), os.urandom(32), "app.example"
    fields = {
        "vault": "vault.example",
        "iss": "https://login.example",
        "sub": "zoë",
        "change": b64(os.urandom(32)),
        "credential": b64(os.urandom(20)),
        "salt": b64(os.urandom(32)),
        "name": "Zoë's phone",
        "time": 1_700_000_000_000,
    }
    kek = slot.key_of(fields, rp_id, prf)
    jws = slot.sign(fields, root, kek, signing)
    return {
        **fields,
        "rp_id": rp_id,
        "prf": b64(prf),
        "signing": signing,
        "root": b64(root),
        "kek": b64(kek),
        "id": slot.id_of(jws),
        "slot": described(jws),
        "flipped": slot.flip(jws),
        "removal": described(slot.sign_removal(jws, signing)),
    }


def check(report: Report, vector: dict) -> None:
    signing, rp_id, prf = vector["signing"], vector["rp_id"], unb64(vector["prf"])
    for name in ("slot", "removal"):
        report.equal(name, described(vector[name]["jws"]), vector[name])
    fields = slot.verify(vector["slot"]["jws"], signing)
    for name in sorted(fields.keys() - {"v", "root"}):
        report.equal(name, fields[name], vector[name])
    report.equal("kek", b64(slot.key_of(fields, rp_id, prf)), vector["kek"])
    report.equal("root", b64(slot.open_root(fields, rp_id, prf)), vector["root"])
    report.raises("root with another output", Rejected, slot.open_root, fields, rp_id, bytes(32))
    report.raises("root at another relying party", Rejected, slot.open_root, fields, "other.example", prf)
    report.raises("slot by another key", Rejected, slot.verify, vector["slot"]["jws"], jwk.new_point())
    report.equal("id", slot.id_of(vector["slot"]["jws"]), vector["id"])
    report.equal("flipped", slot.flip(vector["slot"]["jws"]), vector["flipped"])
    report.equal("fields of the flipped slot", slot.verify(vector["flipped"], signing), fields)
    removal = {"v": 1, **{name: vector[name] for name in slot.ACCOUNT}, "slot": vector["id"]}
    report.equal("fields of the removal", slot.verify_removal(vector["removal"]["jws"], signing), removal)


def run(arguments: list[str], usage: str, write_vector: Callable, check_vector: Callable) -> int:
    if len(arguments) != 2 or arguments[0] not in ("read", "write"):
        print(usage, file=sys.stderr)
        return 2
    path = Path(arguments[1])
    if arguments[0] == "write":
        path.write_text(json.dumps(write_vector(), ensure_ascii=False, indent=2) + "\n", "utf-8")
        return 0
    report = Report()
    check_vector(report, json.loads(path.read_text("utf-8")))
    print(f"{report.checks} checks, {report.failures} mismatches")
    return 1 if report.failures else 0


if __name__ == "__main__":
    sys.exit(run(sys.argv[1:], __doc__, write, check))
