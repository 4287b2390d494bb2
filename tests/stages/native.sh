#!/usr/bin/env bash
# tests/stages/native.sh PROGRAM: runs the tests that start custody with real nodes, and then the vault's story, with a program of
# deploy/native.sh.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
CUSTODY_PROGRAM=$(realpath "${1:?name a native custody}")
export CUSTODY_PROGRAM
# The native program always has ICU. So the two tests for .NET without ICU are left out. So are those of other programs.
"$here/../long.sh" endtoend --filter .Clients. --except WithoutNormalisation --except Python --except Glewlwyd
"$here/../../deploy/vault.sh"
