#!/usr/bin/env bash
# Installs what the tests need, builds once, and runs the tests. Run with --help for details.
set -euo pipefail

usage() {
  cat <<'TXT'
tests/run.sh  [PART...] [--filter TEXT]    the same cases on every run; long searches test only a sample; takes minutes
tests/long.sh [PART...] [--filter TEXT]    complete searches with a new seed, and tests that run only here; takes more than an hour

Installs what is missing, builds once, and runs the tests. Ends with "N passed, N failed, N skipped". Exit status 0 only if none failed.
A run that fails keeps its logs and results, and says where.

  PART             builds and tests only this: client, vault, node, model, pkcs11, endtoend, web or packages.
                   Node and vault each run the tests of store, log and calls twice: over SQLite and over PostgreSQL
  --filter TEXT    runs only the tests with this text in their namespace, class or name
  --help           this text

  TESTS_SEED=N     the seed of the samples. Default 1; long.sh draws one. Set the printed seed to repeat a failure.
  TESTS_TZ=ZONE    the time zone of the tests. Default UTC.
  TESTS_LOCALE=L   their locale. Default C.UTF-8.
TXT
}

refuse() {
  echo "$1; see tests/run.sh --help" >&2
  exit 2
}

all_parts=(Client Vault Node Model Pkcs11 EndToEnd Web Packages)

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

parts=()
text=
while [ $# -gt 0 ]; do
  case "$1" in
    --help | -h) usage; exit 0 ;;
    --filter)
      [[ "${2:-}" =~ ^[[:alnum:]_.]+$ ]] || refuse "--filter needs a part of a test's name"
      text=$2
      shift
      ;;
    -*) refuse "there is no option $1" ;;
    *) parts+=("$(part_named "$1")") ;;
  esac
  shift
done
is_everything=
[ ${#parts[@]} -gt 0 ] || [ -n "$text" ] || is_everything=yes
[ ${#parts[@]} -gt 0 ] || parts=("${all_parts[@]}")
# The packages are one test without a name, so no filter matches them.
[ -z "$text" ] || mapfile -t parts < <(printf '%s\n' "${parts[@]}" | grep -vx Packages)

has() { [[ " ${parts[*]} " == *" $1 "* ]]; }

# The second pass of a project is a part of its own.
! has Node || parts+=(Node.Postgres)
! has Vault || parts+=(Vault.Postgres)

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=$(dirname "$here")
# shellcheck source=../deploy/prerequisites.sh
. "$root/deploy/prerequisites.sh"
# shellcheck source=tools.sh
. "$here/tools.sh"

export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 TZ=UTC LC_ALL=C.UTF-8
export TESTS_SEED=${TESTS_SEED:-1} TESTS_EFFORT=${TESTS_EFFORT:-part}
unset TESTS_DATABASE
echo "seed $TESTS_SEED, $TESTS_EFFORT"

# A test counts as hung if no test of its project has begun or ended for this long. This is more than Patience.Limit, because a test that
# gives up by itself tells more.
hung_after=5min
filter="FullyQualifiedName~${text:-Custodian}"
if [ "$TESTS_EFFORT" = whole ]; then hung_after=90min; else filter+='&Effort!=Long'; fi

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

output_of() { echo "$root/tests/Custodian.$1.Tests/bin/Release/net10.0"; }

# Lints the Python files of this list, and checks their format. Add each new file to it.
check_python() {
  local files=("$here/python/check_retirement.py" "$here/python/custodian_protocol/retiring.py")
  files+=("$here"/python/{check_consent,check_slot,consent_vectors,verify_receipt}.py)
  files+=("$here"/python/custodian_vault/{answer,fields,request,slot}.py)
  /usr/bin/black --quiet --check --diff --line-length 140 "${files[@]}"
  /usr/bin/flake8 --max-line-length 140 --extend-ignore E203 "${files[@]}"
}

# Builds the code for the browser, which checks its types. Then lints it, and checks its format.
build_web() {
  (cd "$root/client-sdk/web" && npm run --silent build && npm run --silent lint)
}

# Builds the solution, while the formatter checks it and the code for the browser is built.
build_everything() {
  check_python
  build_web >"$TMPDIR/web.log" 2>&1 &
  local web=$!
  (cd "$root" && dotnet tool restore && dotnet csharpier check .) >"$TMPDIR/format.log" 2>&1 &
  local formatter=$!
  quiet_build "$root/Custodian.sln"
  wait "$formatter" || {
    head -n 20 "$TMPDIR/format.log"
    echo "the code is not formatted; run: dotnet tool restore && dotnet csharpier format ."
    exit 1
  }
  wait "$web" || {
    head -n 40 "$TMPDIR/web.log"
    echo "client-sdk/web does not build, or is not formatted; there, run: npm run format && npm run build && npm run lint"
    exit 1
  }
}

build_parts() {
  local part
  for part in "${parts[@]}"; do
    case $part in
      Packages | *.Postgres) ;;
      Web) build_web; quiet_build "$root/deploy/vault.slnf" ;;
      *) quiet_build "$root/tests/Custodian.$part.Tests" ;;
    esac
  done
  ! has Pkcs11 || quiet_build "$root/custodian/Custodian.Node"
}

# The build compiles the libraries of each program to this machine's code. The tests of a part get these copies from the programs that were
# built with it, and then need not compile them again.
take_compiled_libraries() {
  local part=$1 program library tests
  shift
  has "$part" || return 0
  tests=$(output_of "$part")
  for program in "$@"; do
    for library in "$root/$program"/bin/Release/net10.0/*.dll; do
      [ ! -e "$tests/${library##*/}" ] || cp "$library" "$tests"
    done
  done
}

# Runs the tests of a part with these variables, unless another lane has taken it. Then prints its results in one piece, with the messages
# of failures.
run() {
  local part=$1 started=$SECONDS log="$results/$1.log" project=${1%.Postgres} chosen=$filter command running
  shift
  has "$part" || return 0
  mkdir "$TMPDIR/$part.taken" 2>/dev/null || return 0
  [ "$part" = "$project" ] || chosen+='&Database=Both&Database!=Sqlite'
  command=(
    dotnet test "$(output_of "$project")/Custodian.$project.Tests.dll" --filter "$chosen"
    --blame-hang-timeout "$hung_after" --blame-hang-dump-type none
    --logger "console;verbosity=minimal" --logger "trx;LogFileName=$part.trx" --results-directory "$results/$part"
  )
  [ "$part" != Packages ] || command=(timeout --verbose 15m "$here/packages.sh")
  [ "$part" != Web ] || command=(
    "$root/client-sdk/web/node_modules/.bin/vitest" run --root "$root/client-sdk/web" --testNamePattern "$text"
    --reporter dot --reporter junit --outputFile.junit "$results/$part.xml"
  )
  env TZ="${TESTS_TZ:-$TZ}" LC_ALL="${TESTS_LOCALE:-$LC_ALL}" DOTNET_CLI_UI_LANGUAGE=en "$@" "${command[@]}" >"$log" 2>&1 &
  running=$!
  trap 'kill "$running" 2>/dev/null; wait; exit 143' TERM
  local status=0
  wait "$running" || status=$?
  echo "$status $((SECONDS - started))" >"$results/$part.status"
  {
    echo "$part took $((SECONDS - started)) s"
    grep -vE '^(Test run for|A total of|Results File|VSTest version|Starting test|No test matches|Data collector .*All tests finished|$)' \
      "$log" || true
  } >"$TMPDIR/$part.told"
  flock "$results" cat "$TMPDIR/$part.told"
}

# Each process that uses TLS reads the system's root certificates, which takes a quarter of a node's start. No test needs them.
rootless=(SSL_CERT_FILE=/dev/null SSL_CERT_DIR=/dev/null)

# Each lane goes through these parts. Those that run one test at a time come early, so that none of them is left for the end.
lane() {
  local usual=("${rootless[@]}" TMPDIR="$memory")
  run Web "${usual[@]}" NO_COLOR=1
  run Node "${usual[@]}"
  # Most devices have no AVX-512, so the SDK's tests run without it. The end-to-end tests use it if the machine has it.
  run Client "${usual[@]}" DOTNET_EnableAVX512=0
  run Pkcs11 "${usual[@]}"
  run Packages
  run Vault "${usual[@]}"
  run Node.Postgres "${usual[@]}" TESTS_DATABASE=postgres
  run Vault.Postgres "${usual[@]}" TESTS_DATABASE=postgres
  # The models compute for long, so .NET compiles their methods again after 0x1E calls, as usual.
  run Model "${usual[@]}" DOTNET_TC_CallCountThreshold=1E
}

install_tools
# Each test has a schema of its own, and connections of its own.
if has Node || has Vault || has EndToEnd; then
  start_shared_server postgres "$memory/postgres" 'max_connections = 800' 'max_locks_per_transaction = 256' 'max_wal_size = 128MB'
fi
if has Vault || has EndToEnd; then start_shared_server s3 "$memory/s3"; fi

echo "building"
started=$SECONDS
if [ -n "$is_everything" ]; then build_everything; else build_parts; fi
take_compiled_libraries Client client-sdk/Custodian.Cli
take_compiled_libraries Vault client-sdk/Custodian.Cli custodian/Custodian.Vault
take_compiled_libraries Node custodian/Custodian.Node
take_compiled_libraries Pkcs11 custodian/Custodian.Node
take_compiled_libraries EndToEnd client-sdk/Custodian.Cli custodian/Custodian.Node
echo "built in $((SECONDS - started)) s"
await_shared_servers

# Some features of .NET make a server faster over hours, but only slow down processes that live for seconds. .NET compiles a method again
# after 30 calls (here after 0x300), adds counters to methods, maps compiled code twice, collects garbage in a background thread, and lets
# idle threads spin before they sleep. Together, this took a fifth of the processor time.
export DOTNET_TC_CallCountThreshold=300 DOTNET_TieredPGO=0 DOTNET_EnableWriteXorExecute=0 DOTNET_gcConcurrent=0
export DOTNET_ThreadPool_UnfairSemaphoreSpinLimit=0

echo "testing"
started=$SECONDS
# Many tests wait for something. So it takes three lanes to keep two processors busy.
for _ in 1 2 3; do
  lane &
  lanes+=($!)
done
wait "${lanes[@]}" || true
# The tests with real servers run alone, because `custodian status` waits only seconds for its node. They have no long computations, so
# .NET need not compile any method again.
run EndToEnd "${rootless[@]}" DOTNET_TC_CallCounting=0 &
lanes=($!)
wait "${lanes[@]}" || true
lanes=()
for server in "${!shared_servers[@]}"; do cp "$server/log" "$results/${server##*/}-server.log"; done

echo "tested in $((SECONDS - started)) s; all took $((SECONDS / 60)) min $((SECONDS % 60)) s"
python3 "$here/results.py" "$results" "$text" "${parts[@]}"
