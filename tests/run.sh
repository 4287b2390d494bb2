#!/usr/bin/env bash
# Installs missing packages, builds once, and runs the tests. Run with --help for details.
set -euo pipefail

usage() {
  cat <<'TXT'
tests/run.sh     all tests; long searches test only a random sample; takes minutes
tests/long.sh    all tests with complete searches, and some tests that run only here; takes more than an hour

Installs missing packages, builds once, and runs the tests. Ends with "N passed, N failed, N skipped". Exit status 0 only if none failed.

  TESTS_SEED=N   the seed of the random samples. It is printed; set it to repeat a failure. run.sh derives it from the commit, so that
                 each commit tests other cases. long.sh draws a random one.
  --help         this text
TXT
}

case "${1:-}" in
  "") ;;
  --help | -h) usage; exit 0 ;;
  *) usage >&2; exit 2 ;;
esac
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=$(dirname "$here")
# shellcheck source=../deploy/prerequisites.sh
. "$root/deploy/prerequisites.sh"

export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1

install_prerequisites
mapfile -t extra < <(lacking softhsm2-util:softhsm2 python3:python3 argon2:argon2 strace:strace /usr/lib/python3/dist-packages/grpc:python3-grpcio \
  /usr/lib/python3/dist-packages/cryptography:python3-cryptography /usr/lib/python3/dist-packages/argon2:python3-argon2 \
  /usr/lib/x86_64-linux-gnu/libsoftokn3.so:libnss3 sslscan:sslscan gcore:gdb cc:gcc /usr/include/dlfcn.h:libc6-dev \
  /usr/lib/x86_64-linux-gnu/faketime/libfaketimeMT.so.1:libfaketime \
  zbarimg:zbar-tools /usr/bin/go:golang-go /usr/share/gocode/src/golang.org/x/mod/sumdb/tlog:golang-golang-x-mod-dev)
installing=
if [ "$(id -u)" -eq 0 ]; then
  # The packages that only the tests need are installed while the build runs.
  need_packages "${extra[@]}" &
  installing=$!
else
  [ ${#extra[@]} -eq 0 ] || echo "not installed, so their tests are skipped: ${extra[*]}"
fi

commit=$(git -C "$root" rev-parse --short=7 HEAD 2>/dev/null || echo 1)
export TESTS_SEED=${TESTS_SEED:-$((16#$commit))} TESTS_EFFORT=${TESTS_EFFORT:-part}
echo "seed $TESTS_SEED, $TESTS_EFFORT"
filter=(--filter 'Effort!=Long')
[ "$TESTS_EFFORT" != whole ] || filter=()

results=$(mktemp -d)
memory=
lanes=()
end() {
  [ ${#lanes[@]} -eq 0 ] || kill "${lanes[@]}" 2>/dev/null || true
  wait
  rm -rf "$results" "$memory"
}
trap end EXIT
trap 'exit 130' INT
trap 'exit 143' TERM
# Builds and tests leave folders in TMPDIR. Here they are deleted with the results.
mkdir "$results/tmp"
export TMPDIR="$results/tmp"

# The formatter checks the code while it is built.
(cd "$root" && dotnet tool restore && dotnet csharpier check .) >"$results/format.log" 2>&1 &
formatted=$!

echo "building"
quiet_build "$root/Custodian.sln"
[ -z "$installing" ] || wait "$installing"
command -v promtool >/dev/null || take_file prometheus /usr/bin/promtool
[ -e /usr/lib/nginx/modules/ngx_stream_module.so ] || {
  take_file nginx /usr/sbin/nginx
  take_file libnginx-mod-stream /usr/lib/nginx/modules/ngx_stream_module.so
}
export PATH="$PATH:$TMPDIR"
wait "$formatted" || {
  head -n 20 "$results/format.log"
  echo "the code is not formatted; run: dotnet tool restore && dotnet csharpier format ."
  exit 1
}
echo "built in $SECONDS s"

# The tests of Pkcs11 start the HSM's process more than 50 times from their own folder. It starts faster with the libraries that the build
# compiled ahead for the node.
cp "$root"/custodian/Custodian.Node/bin/Release/net10.0/{Custodian.Pkcs11,Pkcs11Interop}.dll \
  "$root/tests/Custodian.Pkcs11.Tests/bin/Release/net10.0/"

# Runs the tests of a project. Then prints the results in one piece, with the messages of failures.
run_project() {
  local project=$1 started=$SECONDS log="$results/$1.log" running
  dotnet test "$root/tests/Custodian.$project.Tests/bin/Release/net10.0/Custodian.$project.Tests.dll" "${filter[@]}" \
    --logger "console;verbosity=minimal" --logger "trx;LogFileName=$results/$project.trx" --results-directory "$results" >"$log" 2>&1 &
  running=$!
  trap 'kill "$running" 2>/dev/null; wait; exit 143' TERM
  wait "$running" || echo "$project" >>"$results/failed"
  [ -s "$results/$project.trx" ] || echo "it ended without results" >>"$log"
  {
    echo "Custodian.$project.Tests took $((SECONDS - started)) s"
    grep -vE '^(Test run for|A total of|Results File|VSTest version|Starting test|$)' "$log" || true
  } >"$log.told"
  flock "$results/tmp" cat "$log.told"
}

# Runs packages.sh as one more test, with a result in the same format.
run_packages() {
  local started=$SECONDS outcome=Passed
  "$root/tests/packages.sh" >"$results/packages.log" 2>&1 || outcome=Failed
  cat >"$results/packages.trx" <<XML
<TestRun xmlns="http://microsoft.com/schemas/VisualStudio/TeamTest/2010"><Results>
  <UnitTestResult testName="tests/packages.sh" outcome="$outcome" duration="0:0:$((SECONDS - started))" />
</Results></TestRun>
XML
  { echo "packages.sh took $((SECONDS - started)) s"; cat "$results/packages.log"; } >"$results/packages.told"
  flock "$results/tmp" cat "$results/packages.told"
}

run_projects() { for project in "$@"; do run_project "$project"; done; }

# Some features of .NET make a server faster over hours, but only slow down processes that live for seconds. .NET compiles a method again
# after 30 calls (here after 0x300), adds counters to methods, maps compiled code twice, collects garbage in a background thread, and lets
# idle threads spin before they sleep. Together, this took a fifth of the processor time.
export DOTNET_TC_CallCountThreshold=300 DOTNET_TieredPGO=0 DOTNET_EnableWriteXorExecute=0 DOTNET_gcConcurrent=0
export DOTNET_ThreadPool_UnfairSemaphoreSpinLimit=0

# The databases and tokens of the node's tests wait for the disk at every change, which took half of the time of many tests. In memory, they
# do not wait. These tests do not depend on the disk: a crash is a copy of the files, never a loss of power.
of_node=$TMPDIR
if [ "$(df --output=avail /dev/shm 2>/dev/null | tail -n 1)" -gt 1000000 ] 2>/dev/null; then
  memory=$(mktemp -d -p /dev/shm)
  of_node=$memory
fi

# Two processors are enough for only two lanes: with a third one, tests would exceed their time limits. In a short run, the end-to-end tests
# follow the first lane, and both lanes then take about equally long. In a long run, the other lane may need half an hour, so they wait for
# both.
echo "testing"
{ run_packages; run_projects Pkcs11; } &
lanes+=($!)
# Most devices have no AVX-512, so the SDK's tests run without it. The end-to-end tests use it if the machine has it. The models compute for
# long, so .NET compiles their methods again after 0x1E calls, as usual.
{
  DOTNET_EnableAVX512=0 run_projects Client
  run_projects Vault
  TMPDIR=$of_node run_projects Node
  DOTNET_TC_CallCountThreshold=1E run_projects Model
} &
lanes+=($!)
if [ "$TESTS_EFFORT" = whole ]; then wait; else wait -n; fi
# These tests have no long computations, so .NET need not compile any method again.
DOTNET_TC_CallCounting=0 run_projects EndToEnd &
lanes+=($!)
wait
lanes=()

echo "took $((SECONDS / 60)) min $((SECONDS % 60)) s"
python3 "$here/results.py" "$results" && [ ! -e "$results/failed" ]
