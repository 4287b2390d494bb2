#!/usr/bin/python3
"""Reads and writes the vector of a vault's backup with the independent implementation in custodian_vault.

Usage: check_backup.py read VECTOR.json     prints a line for each mismatch, and exits 1 on any
       check_backup.py write VECTOR.json    writes a new backup under a new root, in the same form
docs/spec/backup.md describes the file.
"""

import json
import os
import sys

from check_slot import run
from check_vectors import Report
from custodian_vault import backup
from custodian_vault.text import Rejected, b64, compact, unb64


def write() -> dict:
    root, item, text = os.urandom(32), b64(os.urandom(16)), "correct horse"
    path = f"attributes/Büro/token {item} v1"
    header = {"vault": "vault.example", "time": 1_700_000_000_000, "counter": 2, "change": b64(os.urandom(32)), "salt": b64(os.urandom(32))}
    entry = {"path": path, "name": "token", "type": "text/plain", "id": item, "version": 1, "size": len(text)}
    entry |= {"changed": "2023-11-14T22:13:20Z", "folder": "Büro"}
    listed = {"items": [entry], "missing": [], "without_receipt": [], "folders": ["Büro"], "contacts": []}
    files = {"consents/": "", path: text, "list.json": json.dumps(listed)}
    sealed = backup.seal(header, {name: data.encode() for name, data in files.items()}, root, os.urandom(39))
    return {"root": b64(root), "header": header, "dek": b64(backup.key_of(root, compact(header))), "files": files, "backup": b64(sealed)}


def check(report: Report, vector: dict) -> None:
    root, sealed = unb64(vector["root"]), unb64(vector["backup"])
    header, export = backup.unseal(sealed, root)
    report.equal("header", header, vector["header"])
    report.equal("dek", b64(backup.key_of(root, sealed.split(b"\n")[1])), vector["dek"])
    report.equal("files", {name: export.read(name).decode() for name in export.namelist()}, vector["files"])
    report.raises("another root", backup.WrongKey, backup.unseal, sealed, bytes(32))
    report.raises("a cut backup", Rejected, backup.unseal, sealed[:-1], root)


if __name__ == "__main__":
    sys.exit(run(sys.argv[1:], __doc__, write, check))
