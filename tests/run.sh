#!/usr/bin/env bash
# Installs what the tests need, builds once, and runs the tests. Run with --help for details.
set -euo pipefail

usage() {
  cat <<'TXT'
tests/run.sh [--all] [PART...] [--filter TEXT]... [--except TEXT]... [--no-build]

Installs what is missing, builds once, and runs the same cases on every run. Ends with the slowest files, the time of each part, and
"N passed, N failed, N skipped". Exit status 0 only if none failed. A run that passes keeps each file's time in artifacts/times. A run
that fails keeps its logs and results, and says where. tests/long.sh runs the slow tests and the large searches.

A test finds only the programs and files that tests/lib/tools.sh installs for its tier, even if this machine has more. So with --all, each
part runs twice: its fast tests as without --all, and then the slow ones.

  --all            the gate: adds the slow tests that tests/gate.txt lists, with PostgreSQL, S3 and third-party programs. If it is the
                   only argument, the linters and formatters run too
  PART             builds and tests only this: client, cli, vault, node, model, hsm, endtoend, web or packages. The last one needs --all
  --filter TEXT    runs only the tests with one of these texts in their namespace, class or name; in the part web, in their name
  --except TEXT    leaves out the tests that --filter TEXT would choose
  --no-build       tests what the last build made
  --help           this text

  TESTS_SEED=N     the seed of the samples. Default 1
  TESTS_TZ=ZONE    the time zone of the tests. Default UTC
  TESTS_LOCALE=L   their locale. Default C.UTF-8
TXT
}

refuse() {
  echo "$1; see tests/run.sh --help" >&2
  exit 2
}

all_parts=(Client Cli Vault Node Model Hsm EndToEnd Web Packages)

# Prints the part with this name. Letter case does not count, and a project's name or folder works too.
part_named() {
  local name part
  name=$(basename -- "$1" | LC_ALL=C tr '[:upper:]' '[:lower:]')
  name=${name#custodian.}
  for part in "${all_parts[@]}"; do
    [ "${name%.tests}" != "${part,,}" ] || { echo "$part"; return; }
  done
  refuse "there is no part $1"
}

# The effort is short, all, long or full. Only tests/long.sh asks for the last two. It may also name a stage, in TESTS_STAGE.
is_short() { [ "$TESTS_EFFORT" = short ]; }
is_long() { [[ ${TESTS_EFFORT:-} =~ ^(long|full)$ ]]; }
is_long || TESTS_EFFORT=short TESTS_STAGE=
parts=() wanted=() unwanted=() builds=yes
while [ $# -gt 0 ]; do
  case "$1" in
    --help | -h) usage; exit 0 ;;
    --all) is_long || TESTS_EFFORT=all ;;
    --no-build) builds= ;;
    --filter | --except)
      [[ "${2:-}" =~ ^[[:alnum:]_.]+$ ]] || refuse "$1 needs a part of a test's name"
      if [ "$1" = --filter ]; then wanted+=("$2"); else unwanted+=("$2"); fi
      shift
      ;;
    -*) refuse "there is no option $1" ;;
    *) parts+=("$(part_named "$1")") ;;
  esac
  shift
done

has() { [[ " ${parts[*]} " == *" $1 "* ]]; }

texts="${wanted[*]}${unwanted[*]}"
is_everything=
[ ${#parts[@]} -gt 0 ] || [ -n "$texts" ] || is_everything=yes
! has Packages || ! is_short || refuse "the part packages needs --all"
! has Packages || [ ${#wanted[@]} -eq 0 ] || refuse "the part packages takes no --filter"
[ ${#parts[@]} -gt 0 ] || parts=("${all_parts[@]}")
# The packages are one test without a name, so no filter matches them.
if is_short || [ ${#wanted[@]} -gt 0 ]; then mapfile -t parts < <(printf '%s\n' "${parts[@]}" | grep -vx Packages); fi
# Each further pass of a project is a part of its own. The long tests have no tiers.
for part in "${parts[@]}"; do
  is_short || is_long || [ "$part" = Packages ] || parts+=("$part.Slow")
done
is_short || ! has Node || parts+=(Node.Postgres)
is_short || ! has Vault || parts+=(Vault.Postgres)

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=$(dirname "$here")
# shellcheck source=../deploy/lib/prerequisites.sh
. "$root/deploy/lib/prerequisites.sh"
# shellcheck source=lib/tools.sh
. "$here/lib/tools.sh"
# shellcheck source=lib/build.sh
. "$here/lib/build.sh"
# shellcheck source=lib/selection.sh
. "$here/lib/selection.sh"

wrong=$(for part in "${parts[@]}"; do wrong_tags "$part"; done)
[ -z "$wrong" ] || { printf 'these tags name no stage of their part; see docs/tests.md#write-a-test\n%s\n' "$wrong" >&2; exit 2; }

export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 TZ=UTC LC_ALL=C.UTF-8
export TESTS_SEED=${TESTS_SEED:-1} TESTS_EFFORT
unset TESTS_DATABASE
echo "seed $TESTS_SEED, effort $TESTS_EFFORT"

# A test counts as hung if no test of its project has begun or ended for this long. This is more than Patience.Limit, because a test that
# gives up by itself tells more.
hung_after=5min
! is_long || hung_after=30min
# A test program ends with this status if its filter leaves no test. results.py decides whether that is a failure.
no_test_matches=8

results=$(mktemp -d -t custodian-results.XXXXXX)
# Builds and tests leave folders in TMPDIR.
TMPDIR=$(mktemp -d)
export TMPDIR
# Databases and tokens wait for the disk at every change, which is half of the time of many tests. In memory, they do not wait. Only the
# end-to-end tests need a disk. Some tests load libraries from their folders, which "noexec" forbids.
if [ "$(df --output=avail /dev/shm 2>/dev/null | tail -n 1)" -gt 1000000 ] 2>/dev/null && ! grep -q ' /dev/shm .*noexec' /proc/mounts; then
  memory=$(mktemp -d -p /dev/shm)
else
  memory=$(mktemp -d)
fi
# Root runs PostgreSQL as another user, who must reach its folder.
chmod 711 "$TMPDIR" "$memory"

lanes=()
end() {
  local status=$?
  [ ${#lanes[@]} -eq 0 ] || kill "${lanes[@]}" 2>/dev/null || true
  stop_shared_servers
  wait
  rm -rf "$TMPDIR" "$memory"
  if [ "$status" -eq 0 ]; then rm -rf "$results"; else rmdir "$results" 2>/dev/null || echo "logs and results are in $results"; fi
}
trap end EXIT
trap 'exit 130' INT
trap 'exit 143' TERM

# Runs the tests of a part with these variables, unless another lane has taken it. If they fail, prints their output in one piece.
run() {
  local part=$1 started=$SECONDS log="$results/$1.log" project=${1%.*} tier=("${all_tier[@]}") command running files
  shift
  has "$part" || return 0
  mkdir "$TMPDIR/$part.taken" 2>/dev/null || return 0
  case $part in
    Packages | *.*) ;;
    *) tier=("${short_tier[@]}") ;;
  esac
  ! needs_listing "$part" || listed "$part" >"$results/$part.listed"
  case $project in
    Packages) command=(timeout --verbose 15m "$here/suites/packages.sh") ;;
    Web)
      mapfile -t files < <(web_files "$part")
      web_pattern "$part" >"$results/$part.pattern"
      command=(
        "$root/client-sdk/web/node_modules/.bin/vitest" run --root "$root/client-sdk/web" "${files[@]}"
        --testNamePattern "$(<"$results/$part.pattern")" --reporter dot --reporter junit --outputFile.junit "$results/$part.xml"
      )
      ;;
    *)
      command=(
        "$(output_of "$project")/Custodian.$project.Tests" --filter "$(dotnet_filter "$part")" --seed "$TESTS_SEED"
        --ignore-exit-code "$no_test_matches" --hangdump --hangdump-timeout "$hung_after" --hangdump-type None --progress off --no-ansi
        --report-xunit-trx --report-xunit-trx-filename "$part.trx" --results-directory "$results/$part"
      )
      ;;
  esac
  env "${tier[@]}" TZ="${TESTS_TZ:-$TZ}" LC_ALL="${TESTS_LOCALE:-$LC_ALL}" DOTNET_CLI_UI_LANGUAGE=en "$@" "${command[@]}" >"$log" 2>&1 &
  running=$!
  trap 'kill "$running" 2>/dev/null; wait; exit 143' TERM
  local status=0
  wait "$running" || status=$?
  echo "$status $((SECONDS - started))" >"$results/$part.status"
  {
    echo "$part has ended"
    [ "$status" -eq 0 ] || cat "$log"
  } >"$TMPDIR/$part.told"
  flock "$results" cat "$TMPDIR/$part.told"
}

# Each process that uses TLS reads the system's root certificates, which takes a quarter of a node's start. No test needs them.
mkdir "$TMPDIR/no-roots"
rootless=(SSL_CERT_FILE=/dev/null SSL_CERT_DIR="$TMPDIR/no-roots")

# Each lane goes through these parts. Those that run one test at a time come early, so that none of them is left for the end.
lane() {
  local usual=("${rootless[@]}" TMPDIR="$memory") pass
  # Most devices have no AVX-512, so the tests of SDK and command run without it. The end-to-end tests use it if the machine has it.
  # They compute much, and load new code all the time. So .NET must count calls at once, and collect garbage less often.
  local device=(DOTNET_EnableAVX512=0 DOTNET_TC_CallCountingDelayMs=0 DOTNET_GCgen0size=4000000)
  run Packages
  for pass in .Slow ''; do
    run "Web$pass" "${usual[@]}" NO_COLOR=1
    run "Node$pass" "${usual[@]}"
    run "Client$pass" "${usual[@]}" "${device[@]}"
    run "Cli$pass" "${usual[@]}" "${device[@]}"
    run "Hsm$pass" "${usual[@]}"
    run "Vault$pass" "${usual[@]}"
    # The models compute for long, so .NET compiles their methods again after 0x1E calls, as usual.
    run "Model$pass" "${usual[@]}" DOTNET_TC_CallCountThreshold=1E
    run Node.Postgres "${usual[@]}" TESTS_DATABASE=postgres
    run Vault.Postgres "${usual[@]}" TESTS_DATABASE=postgres
  done
}

install_tools "$TESTS_EFFORT"
! is_long || ! has EndToEnd || install_glewlwyd
! is_long || ! has Web || install_other_browsers
if ! is_short && { has Node || has Vault || has EndToEnd; } || { is_long && has Web; }; then
  # Each test has a schema of its own, and connections of its own.
  start_shared_server postgres "$memory/postgres" 'max_connections = 800' 'max_locks_per_transaction = 256' 'max_wal_size = 128MB'
  if has Vault || has EndToEnd || has Web; then start_shared_server s3 "$memory/s3"; fi
fi
# The arguments of `env` for the tests of each tier.
short_tier=() all_tier=() path_of_build=$PATH
if ! is_long; then
  make_toolbox "$TMPDIR/short-tools" "${short_packages[@]}"
  make_toolbox "$TMPDIR/all-tools" "${short_packages[@]}" "${further_packages[@]}" "${server_files[@]}"
  short_tier=(-u TESTS_POSTGRES -u TESTS_S3 PATH="$TMPDIR/short-tools" TESTS_FILES="$(files_of "${short_packages[@]}")")
  all_tier=(PATH="$TMPDIR/all-tools" TESTS_FILES="$(files_of "${short_packages[@]}" "${further_packages[@]}")")
  # The build belongs to the short tier.
  path_of_build="$TMPDIR/short-tools"
fi
installed=$SECONDS

build() {
  echo "building"
  if [ -z "$is_everything" ]; then build_parts "${parts[@]}"; elif is_short; then build_everything; else build_and_lint_everything; fi
}
[ -z "$builds" ] || PATH=$path_of_build build
built=$SECONDS
await_shared_servers

# Some features of .NET make a server faster over hours, but only slow down processes that live for seconds. .NET compiles a method again
# after 30 calls (here after 0x300), adds counters to methods, maps compiled code twice, collects garbage in a background thread, and lets
# idle threads spin before they sleep. Together, this took a fifth of the processor time.
export DOTNET_TC_CallCountThreshold=300 DOTNET_TieredPGO=0 DOTNET_EnableWriteXorExecute=0 DOTNET_gcConcurrent=0
export DOTNET_ThreadPool_UnfairSemaphoreSpinLimit=0

echo "testing"
# Many tests wait for something. So it takes three lanes to keep two processors busy.
for _ in 1 2 3; do
  lane &
  lanes+=($!)
done
wait "${lanes[@]}" || true
# The tests with real servers keep both processors busy by themselves. They have no long computations, so .NET need not compile any method
# again.
for part in EndToEnd EndToEnd.Slow; do
  run "$part" "${rootless[@]}" DOTNET_TC_CallCounting=0 &
  lanes=($!)
  wait "${lanes[@]}" || true
done
lanes=()
for server in "${!shared_servers[@]}"; do cp "$server/log" "$results/${server##*/}-server.log"; done

# A run of some tests must not replace the times of all.
times=$TESTS_EFFORT
[ -n "$is_everything" ] || times=${TESTS_STAGE:-some}
python3 "$here/lib/results.py" "$results" ${texts:+--filtered} --times "$artifacts/times/$times.txt" \
  --seconds "$installed" "$((built - installed))" "$SECONDS" --parts "${parts[@]}"
