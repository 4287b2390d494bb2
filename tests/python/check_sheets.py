#!/usr/bin/python3
"""Reads and writes the vectors of recovery sheets with the independent implementation in custodian_protocol.

Usage: check_sheets.py read VECTOR.json     checks sheets or labels, prints each mismatch, and exits 1 on any
       check_sheets.py write VECTOR.json    writes a new sheet, in the same form
"""

import os
import secrets
import sys

from check_slot import run
from check_vectors import Report
from custodian_protocol import sheets
from custodian_protocol.keys import RecordKeys


def reading(typed: str) -> dict:
    try:
        return {"typed": typed, "code": sheets.read_code(typed)}
    except sheets.Mistyped as fault:
        return {"typed": typed, "fault": str(fault)}


def sheet(code: str, set_id: str, key: bytes, record_id: bytes) -> dict:
    keys, recovery_key = sheets.SheetKeys(code, set_id), sheets.recovery_key(key, record_id)
    values = {
        "key": key,
        "record_id": record_id,
        "prk": keys.prk,
        "claim_private_key": keys.claim.private_bytes,
        "claim_public_key": keys.claim.public_bytes,
        "pass_private_key": keys.pass_of(key).private_bytes,
        "pass_public_key": keys.pass_of(key).public_bytes,
        "recovery_key": recovery_key,
        "commitment": RecordKeys(recovery_key, record_id).commitment,
    }
    return {"code": code, "set_id": set_id, "secret": keys.secret} | {name: v.hex() for name, v in values.items()}


def write() -> dict:
    code = sheets.with_checksum("301" + "".join(secrets.choice(sheets.ALPHABET) for _ in range(23)))
    groups = [code[start : start + 4] for start in range(0, 28, 4)]
    typed = [
        code,
        "-".join(groups),
        "\ufeff " + " ".join(groups).lower() + "\r\n",
        "\u2013".join(groups) + "\u200b",
        "\u00a0".join(groups),
        code.replace("0", "O").replace("1", "l"),
        code.replace("0", "o").replace("1", "I"),
        "".join(chr(ord(character) + 0xFEE0) for character in code),
        f"https://app.example/#sheet={code}",
        f"HTTPS://APP.EXAMPLE/#SHEET={code}",
        "-".join(groups) + ".",
        "Code: " + "-".join(groups),
        "Der Code f\u00fcr Blatt 3: \u201e" + " ".join(groups) + "\u201c!",
        ":".join(groups),
        f"<https://app.example/#sheet={code}>.",
        "",
        code[:-1],
        code + "0",
        code[:5] + "U" + code[6:],
        "310" + code[3:],
        "302" + code[3:],
        sheets.with_checksum("0" + code[1:26]),
        sheets.with_checksum("A" + code[1:26]),
    ]
    return {"codes": [*map(reading, typed)], "sheet": sheet(code, "set.example", os.urandom(32), os.urandom(16))}


def check_labels(report: Report, vector: dict) -> None:
    place = bytes.fromhex(vector["key"]), bytes.fromhex(vector["record_id"])
    for case in vector["typed"]:
        report.equal("typed label", sheets.label_of(case["typed"]), case["label"])
    for case in vector["salts"]:
        report.equal("label", sheets.label_in(bytes.fromhex(case["salt"]), *place), case["label"])
        if case["label"] is not None:
            report.equal("salt", sheets.salt_with(case["label"], *place).hex(), case["salt"])


def check(report: Report, vector: dict) -> None:
    if "salts" in vector:
        check_labels(report, vector)
        return
    for case in vector["codes"]:
        report.equal("code", reading(case["typed"]), case)
    given = vector["sheet"]
    key, record_id = bytes.fromhex(given["key"]), bytes.fromhex(given["record_id"])
    report.equal("sheet", sheet(given["code"], given["set_id"], key, record_id), given)


if __name__ == "__main__":
    sys.exit(run(sys.argv[1:], __doc__, write, check))
