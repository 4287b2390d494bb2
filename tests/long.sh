#!/usr/bin/env bash
# Runs the tests with complete searches and a new seed. Without arguments, it first tests the packages and runs the quick starts; all that
# takes more than an hour. It takes the arguments of tests/run.sh. TESTS_SEED=N repeats a run.
set -euo pipefail
here=$(dirname "${BASH_SOURCE[0]}")
if [ $# -eq 0 ]; then
  bash "$here/native.sh"
  bash "$here/debian.sh"
  bash "$here/container.sh"
  bash "$here/upgrade.sh"
  bash "$here/released-custody.sh"
  bash "$here/../deploy/vault.sh"
  bash "$here/../deploy/quickstart.sh" --postgres
  bash "$here/../deploy/vault.sh" --postgres
fi
export TESTS_EFFORT=whole TESTS_SEED=${TESTS_SEED:-$RANDOM}
exec bash "$here/run.sh" "$@"
