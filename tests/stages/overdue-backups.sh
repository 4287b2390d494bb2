# Sourced by the stages that check that a vault without backups does not pass.
# shellcheck shell=bash

# age_vault DATABASE: makes a serving vault ten days older. Until the first backup, "status" counts the days since the vault was made.
age_vault() {
  /usr/bin/python3 -c 'import sqlite3, sys; sqlite3.connect(sys.argv[1], timeout=60).executescript(sys.argv[2])' \
    "$1" 'UPDATE vault SET created_ms = created_ms - 10 * 24 * 3600 * 1000'
}

# misses_backups COMMAND...: the command fails, and says that backups are overdue.
misses_backups() {
  local said
  ! said=$("$@" 2>&1) || fail "a vault without backups passes: $said"
  [[ $said == *'backups are overdue'* ]] || fail "the vault does not miss its backups: $said"
}
