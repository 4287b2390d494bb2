#!/usr/bin/env bash
# Fuzzes our own C# parsers by coverage. Run with --help for details.
set -euo pipefail

usage() {
  cat <<'TXT'
tests/fuzz.sh [TARGET...] [--no-build]    fuzzes these parsers with afl++ and SharpFuzz; without a name, all of them

The targets are in tests/tools/Custodian.Fuzzing. One runs on each processor. A finding is an undocumented exception, a broken promise of
the format, or an input that takes 10 seconds. The run keeps each such input, and prints the command that replays it.
Exit status 0 only if each target has accepted a seed, has covered some code, and has no finding.

  --no-build         does not build the targets first
  --help             this text

  TESTS_SEARCH_S=N   the seconds for each target. Default 60
  TESTS_SEED=N       the seed of afl++. Its search also depends on timing, so a run does not repeat exactly
TXT
}

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=../deploy/lib/prerequisites.sh
. "$here/../deploy/lib/prerequisites.sh"

targets=() builds=yes
for argument in "$@"; do
  case "$argument" in
    --help | -h) usage && exit 0 ;;
    --no-build) builds= ;;
    *) targets+=("$argument") ;;
  esac
done

export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 DOTNET_EnableDiagnostics=0
# The target is no program of afl's compiler. With the other variables, afl-fuzz takes the kernel's settings as they are.
export AFL_SKIP_BIN_CHECK=1 AFL_SKIP_CPUFREQ=1 AFL_I_DONT_CARE_ABOUT_MISSING_CRASHES=1 AFL_NO_AFFINITY=1 AFL_NO_UI=1

seconds=${TESTS_SEARCH_S:-60} seed=${TESTS_SEED:-$RANDOM}
built="$here/tools/Custodian.Fuzzing/$binaries"
row='%-16s %6s %9s %11s %15s %13s %9s\n'

# Ends the job of a target, with the end of its log.
fail() {
  echo "$target: $1"
  tail -n 15 "$work/$target/log"
  exit 1
}

# replay FILE...: prints how many of the files the target accepts, and how many edges they cover.
replay() { timeout 300 "${instrumented[@]}" replay "$target" "$@" 2>>"$work/$target/log" | cut -d ' ' -f 2,4; }

replay_command() { echo "dotnet run --project $here/tools/Custodian.Fuzzing -c Release -- replay $target $1"; }

# Prints the row of a target. If it has no finding, writes its number of executions to the file "passed".
fuzz() {
  local target=$1 folder="$work/$1" seeds start end executions findings
  mkdir "$folder"
  "${original[@]}" seeds "$target" "$folder/seeds" 2>"$folder/log" || fail "it has no seeds; the targets are: $(all_targets | xargs)"
  seeds=("$folder"/seeds/*)

  # afl-fuzz would only skip a seed that fails.
  start=$(replay "${seeds[@]}") || fail "a seed fails. To replay: $(replay_command "$folder/seeds/*")"
  [ "${start% *}" -gt 0 ] || fail "it accepts none of its seeds"
  [ "${start#* }" -gt 0 ] || fail "the instrumentation reports no coverage"

  afl-fuzz -i "$folder/seeds" -o "$folder" -x "$here/tools/Custodian.Fuzzing/words.dict" -s "$seed" -V "$seconds" -t 10000 -G 70000 \
    -- "${instrumented[@]}" fuzz "$target" >>"$folder/log" 2>&1 || fail "afl-fuzz has failed"
  executions=$(sed -n 's/^execs_done *: //p' "$folder/default/fuzzer_stats")
  end=$(replay "$folder"/default/queue/id*) || fail "an input fails. To replay: $(replay_command "$folder/default/queue/id*")"
  mapfile -t findings < <(find "$folder"/default/{crashes,hangs} -name 'id*' | sort)

  # shellcheck disable=SC2059
  printf "$row" "$target" ${#seeds[@]} "${start% *}" "$executions" "${start#* }" "${end#* }" ${#findings[@]}
  if [ ${#findings[@]} -eq 0 ]; then
    echo "$executions" >"$folder/passed"
  else
    echo "  to replay the first one: $(replay_command "${findings[0]}")"
  fi
}

all_targets() { "${original[@]}" list; }

mapfile -t missing < <(lacking afl-fuzz:afl++)
install_prerequisites "${missing[@]}"
[ -z "$builds" ] || quiet_build "$here/tools/Custodian.Fuzzing"

work=$(mktemp -d -t custodian-fuzz.XXXXXX)
original=(dotnet "$built/Custodian.Fuzzing.dll")
instrumented=(dotnet "$work/instrumented/Custodian.Fuzzing.dll")
cp -r "$built" "$work/instrumented"
"${original[@]}" instrument "$work/instrumented"
[ ${#targets[@]} -gt 0 ] || mapfile -t targets < <(all_targets)

echo "$seconds s for each target, with the seed $seed"
# shellcheck disable=SC2059
printf "$row" target seeds accepted executions "edges at start" "edges at end" findings
for target in "${targets[@]}"; do
  [ "$(jobs -pr | wc -l)" -lt "$(nproc)" ] || wait -n || true
  fuzz "$target" &
done
wait

failed=() executions=0
for target in "${targets[@]}"; do
  if [ -s "$work/$target/passed" ]; then executions=$((executions + $(<"$work/$target/passed"))); else failed+=("$target"); fi
done
if [ ${#failed[@]} -gt 0 ]; then
  echo "FAILED: ${failed[*]}; the inputs and logs are in $work"
  exit 1
fi
rm -rf "$work"
echo "no finding in $executions executions of ${#targets[@]} targets"
