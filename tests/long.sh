#!/usr/bin/env bash
# Runs the tests that take long, in stages. Run with --help for details.
set -euo pipefail

usage() {
  cat <<'TXT'
tests/long.sh [STAGE...] [--no-build]    runs these stages; without a name, all of them
tests/long.sh --list                     names the stages, and says what each one tests
tests/long.sh [PART...] --filter TEXT    runs only these tests, as a stage would; see tests/run.sh --help

The stages make the complete searches, with a new seed, and run the tests that tests/run.sh leaves out. Each is sized to take less
than 20 minutes on two processors. After a stage has failed, the next one runs. The run ends with a table, and with the command that
repeats the stages that have not passed. Exit status 0 only if every stage has passed.

  STAGE              a name from --list. Its first word, such as web, stands for all stages that begin with it
  --no-build         does not build the solution and the web app first
  --help             this text

  TESTS_SEED=N       repeats the seed of an earlier run
  TESTS_SEARCH_S=N   a random search ends after so many seconds, or after its highest number of rounds. Default 15
                     The stage fuzzing gives each parser so many seconds. Default 60
TXT
}

refuse() {
  echo "$1; see tests/long.sh ${2:---help}" >&2
  exit 2
}

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=$(dirname "$here")
# shellcheck source=stages.sh
. "$here/stages.sh"

export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 TESTS_SEED=${TESTS_SEED:-$RANDOM}
[[ " $* " != *" --filter "* ]] || TESTS_EFFORT=whole exec bash "$here/run.sh" "$@"

chosen=() builds=yes
for argument in "$@"; do
  case "$argument" in
    --help | -h) usage; exit 0 ;;
    --list)
      for stage in "${stages[@]}"; do printf '%-22s %s\n' "$stage" "${description[$stage]}"; done
      exit 0
      ;;
    --no-build) builds= ;;
    -*) refuse "there is no option $argument" ;;
    *)
      mapfile -t named < <(printf '%s\n' "${stages[@]}" | awk -F- -v name="${argument,,}" '$0 == name || $1 == name')
      [ ${#named[@]} -gt 0 ] || refuse "there is no stage $argument" --list
      chosen+=("${named[@]}")
      ;;
  esac
done
[ ${#chosen[@]} -gt 0 ] || chosen=("${stages[@]}")

# shellcheck source=../deploy/prerequisites.sh
. "$root/deploy/prerequisites.sh"
# shellcheck source=tools.sh
. "$here/tools.sh"
# shellcheck source=build.sh
. "$here/build.sh"

# It has the log of each stage, and the Debian packages.
work=$(mktemp -d -t custodian-long.XXXXXX)
declare -A result seconds

# Runs a stage, and notes its result. A stage that cannot run here ends with the status 77, and its last line says why.
run_stage() {
  local stage=$1 started=$SECONDS log="$work/$1.log" status
  echo "$stage: ${description[$stage]}"
  # In a condition, bash would go on after a command of the stage has failed.
  set +e
  (set -e && ${command[$stage]}) >"$log" 2>&1 </dev/null
  status=$?
  set -e
  seconds[$stage]=$((SECONDS - started))
  case $status in
    0) result[$stage]=passed ;;
    77) result[$stage]=skipped ;;
    *) result[$stage]=FAILED; tail -n 60 "$log" | sed 's/^/  /' ;;
  esac
  row_of "$stage"
}

row_of() {
  local stage=$1 took=${seconds[$1]:-0} last=
  [ -z "${result[$stage]:-}" ] || last=$(sed '/^logs and results are in/d' "$work/$stage.log" | tail -n 1 | cut -c 1-100)
  printf '  %-22s %-8s %3d min %2d s  %s\n' "$stage" "${result[$stage]:-not run}" $((took / 60)) $((took % 60)) "$last"
}

# Also after Ctrl-C.
end() {
  local stage left=()
  echo "all stages, with the seed $TESTS_SEED, after $((SECONDS / 60)) min:"
  for stage in "${chosen[@]}"; do
    row_of "$stage"
    [ "${result[$stage]:-}" = passed ] || left+=("$stage")
  done
  rm -rf "$work/packages"
  [ ${#left[@]} -gt 0 ] || { rm -rf "$work"; exit 0; }
  echo "the logs are in $work. To go on with the stages that have not passed:"
  echo "  TESTS_SEED=$TESTS_SEED tests/long.sh ${left[*]}"
  exit 1
}

trap 'exit 130' INT
trap 'exit 143' TERM
trap 'rm -rf "$work"' EXIT
if [ -n "$builds" ]; then
  install_tools all
  echo "building"
  TMPDIR=$work build_everything
fi
trap end EXIT
echo "seed $TESTS_SEED; the logs are in $work"
for stage in "${chosen[@]}"; do run_stage "$stage"; done
