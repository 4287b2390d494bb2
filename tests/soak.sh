#!/usr/bin/env bash
# Tests real nodes while faults happen: no key may be lost or wrong. Run with --help for details and options.
set -euo pipefail

usage() {
  cat <<'TXT'
tests/soak.sh [--nodes N] [--threshold T]

Enrols, recovers and changes secrets at real nodes that are killed, stopped, delayed and cut off at random, then recovers every
promised key. Prints progress on standard error, then a table.

  --nodes N          how many nodes (default 5)
  --threshold T      how many nodes a recovery needs (default 3)
  --help             this text
  SOAK_SECONDS=600   the shortest time with faults; building, starting the nodes and the verification take additional time
  SOAK_SEED=N        repeats the faults of an earlier run, which has printed its seed; random by default

For each ten minutes of SOAK_SECONDS, a thousand enrolments and a thousand recoveries must succeed. A slow machine goes on until it has
that count. The test gives up if 20 waves of 40 people in a row have no enrolment, or no recovery.

Exit status 0 only if it has the count, and no key was lost or wrong.
TXT
}

for argument in "$@"; do
  case "$argument" in --help | -h) usage; exit 0 ;; esac
done
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=$(dirname "$here")
# shellcheck source=../deploy/lib/prerequisites.sh
. "$root/deploy/lib/prerequisites.sh"

export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1
mapfile -t extra < <(lacking softhsm2-util:softhsm2)
install_prerequisites "${extra[@]}"

folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
export TMPDIR="$folder" TESTS_SEED=${SOAK_SEED:-$RANDOM}

echo "building" >&2
quiet_build "$here/tools/Custodian.Soak"
dotnet run --project "$here/tools/Custodian.Soak" -c Release --no-build -- --seconds "${SOAK_SECONDS:-600}" "$@"
