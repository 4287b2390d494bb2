#!/usr/bin/env bash
# Runs the tests that take long, in stages. Run with --help for details.
set -euo pipefail

usage() {
  cat <<'TXT'
tests/long.sh [STAGE...] [--full] [--no-build]    runs these stages; without a name, all of them
tests/long.sh [PART...] [--full] --filter TEXT    runs only these tests, as a stage would; see tests/run.sh --help
tests/long.sh --list                              names the stages, with their rough minutes and what each one tests

The stages run the slow tests that the gate leaves out, and the searches at a larger size. After a stage has failed, the next one runs.
The run ends with a table, and with the command that repeats the stages that have not passed. Exit status 0 only if every stage has passed.

  STAGE              a name from --list. Its first word, such as web, stands for all stages that begin with it
  --full             runs every case, and the gate's slow tests too. Without it, the seed chooses a third of the largest searches
  --no-build         does not build the solution and the web app first
  --help             this text

  TESTS_SEED=N       repeats the cases of a run that has printed this seed. Default: a random seed
  TESTS_SEARCH_S=N   a random search ends after so many seconds, or after its highest number of rounds. Default 5; with --full, 15
                     The stage fuzzing gives each parser so many seconds. Default 20; with --full, 60
TXT
}

refuse() {
  echo "$1; see tests/long.sh ${2:---help}" >&2
  exit 2
}

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=$(dirname "$here")
# shellcheck source=lib/stages.sh
. "$here/lib/stages.sh"

export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 TESTS_EFFORT=long
arguments=()
for argument in "$@"; do
  if [ "$argument" = --full ]; then TESTS_EFFORT=full; else arguments+=("$argument"); fi
done
set -- "${arguments[@]}"
seed=${TESTS_SEED:-$((RANDOM + 1))}
[[ $seed =~ ^[1-9][0-9]{0,8}$ ]] || refuse "TESTS_SEED must be a number from 1 to 999999999"
[[ " $* " != *" --filter "* ]] || TESTS_SEED=$seed exec bash "$here/run.sh" "$@"

list_stages() {
  for stage in "${stages[@]}"; do printf '%-22s %3s min  %s\n' "$stage" "${minutes[$stage]}" "${description[$stage]}"; done
}

chosen=() builds=yes
while [ $# -gt 0 ]; do
  case "$1" in
    --help | -h) usage && exit 0 ;;
    --list) list_stages && exit 0 ;;
    --no-build) builds= ;;
    -*) refuse "there is no option $1" ;;
    *)
      mapfile -t named < <(printf '%s\n' "${stages[@]}" | awk -F- -v name="${1,,}" '$0 == name || $1 == name')
      [ ${#named[@]} -gt 0 ] || refuse "there is no stage $1" --list
      chosen+=("${named[@]}")
      ;;
  esac
  shift
done
[ ${#chosen[@]} -gt 0 ] || chosen=("${stages[@]}")

# shellcheck source=../deploy/lib/prerequisites.sh
. "$root/deploy/lib/prerequisites.sh"
# shellcheck source=lib/tools.sh
. "$here/lib/tools.sh"
# shellcheck source=lib/build.sh
. "$here/lib/build.sh"

# It has the log of each stage. Its folder "built" has the release and the Debian systems that stages share.
work=$(mktemp -d -t custodian-long.XXXXXX)
export TESTS_DEBIAN_BASES="$work/built/debian"
declare -A result seconds

echo "these stages will run:"
for stage in "${chosen[@]}"; do echo "  $stage (about ${minutes[$stage]} min)"; done

# Runs a stage, and notes its result. A stage that cannot run here ends with the status 77, and its last line says why.
run_stage() {
  local stage=$1 started=$SECONDS log="$work/$1.log" status stage_seed=1
  [ -z "${has_seed[$stage]:-}" ] || stage_seed=$seed
  echo "$stage${has_seed[$stage]:+, with the seed $seed}: ${description[$stage]}"
  # In a condition, bash would go on after a command of the stage has failed.
  set +e
  (set -e && TESTS_SEED=$stage_seed ${command[$stage]}) >"$log" 2>&1 </dev/null
  status=$?
  set -e
  seconds[$stage]=$((SECONDS - started))
  case $status in
    0) result[$stage]=passed ;;
    77) result[$stage]=skipped ;;
    *) result[$stage]=FAILED && tail -n 60 "$log" | sed 's/^/  /' ;;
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
  echo "all stages, after $((SECONDS / 60)) min:"
  for stage in "${chosen[@]}"; do
    row_of "$stage"
    [ "${result[$stage]:-}" = passed ] || left+=("$stage")
  done
  rm -rf --one-file-system "$work/built"
  if [ ${#left[@]} -eq 0 ]; then rm -rf "$work" && exit 0; fi
  echo "the logs are in $work. To go on with the stages that have not passed:"
  [ "$TESTS_EFFORT" != full ] || left+=(--full)
  echo "  TESTS_SEED=$seed tests/long.sh ${left[*]}"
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
echo "the logs are in $work"
for stage in "${chosen[@]}"; do run_stage "$stage"; done
