#!/usr/bin/python3
"""Unpacks a vault's backup with the independent implementation in custodian_vault. It holds the whole backup in memory.

Usage: open_backup.py BACKUP ROOT FOLDER
ROOT is the file with the exact key that the vault had at the time of the backup.
"""

import os
import sys
from pathlib import Path

from custodian_vault import backup
from custodian_vault.text import Rejected

if __name__ == "__main__":
    if len(sys.argv) != 4:
        sys.exit(__doc__)
    os.umask(0o077)
    try:
        backup.unseal(Path(sys.argv[1]).read_bytes(), Path(sys.argv[2]).read_bytes())[1].extractall(sys.argv[3])
    except Rejected as reason:
        sys.exit(f"open_backup.py: {reason}")
