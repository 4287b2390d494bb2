#!/usr/bin/python3
"""Claims a recovery sheet with the independent client. The code comes on standard input.

Usage: claim_sheet.py SET.json ROOTS.pem KEY
Prints "waiting" while the wait runs. Once the sheet is open, it writes the key and prints "open".
"""

import sys
from pathlib import Path

from custodian_protocol.sets import load_set
from custodian_protocol.sheets import Holder, read_code


def main(set_file: Path, roots: Path, key: Path) -> None:
    holder = Holder(load_set(set_file), roots.read_bytes(), read_code(sys.stdin.buffer.read().decode()), 60)
    holder.claim()
    if holder.is_open():
        key.write_bytes(holder.open())
    print("open" if holder.is_open() else "waiting")


if __name__ == "__main__":
    main(*map(Path, sys.argv[1:]))
