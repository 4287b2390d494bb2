#!/usr/bin/env bash
# Runs the tests that take long, in stages. Run with --help for details.
set -euo pipefail

usage() {
  cat <<'TXT'
tests/long.sh [STAGE...] [--full] [--no-build]    runs these stages; without a name, all of them
tests/long.sh --oldest MINUTES [--full]           runs the stages whose last pass is oldest, for about so many minutes
tests/long.sh [PART...] [--full] --filter TEXT    runs only these tests, as a stage would; see tests/run.sh --help
tests/long.sh --list                              names the stages, with their minutes and what each one tests

The stages run the slow tests that the gate leaves out, and the searches at a larger size. After a stage has failed, the next one runs.
The run ends with a table, and with the command that repeats the stages that have not passed. Exit status 0 only if every stage has passed.

If all your changes are committed, each pass is written to tests/passes.txt. --oldest chooses by the commits and minutes in that file, and
counts a stage without a pass as 20 minutes. The oldest stage runs even if it takes longer than MINUTES, which leave out the build.

  STAGE              a name from --list. Its first word, such as web, stands for all stages that begin with it
  --full             runs every case, and the gate's slow tests too. Without it, the cases of the largest searches take turns
  --no-build         does not build the solution and the web app first, and notes no pass
  --help             this text

  TESTS_SEED=N       the seed. Default: for a stage, one more than that of its last pass; with --filter, a random one
  TESTS_SEARCH_S=N   a random search ends after so many seconds, or after its highest number of rounds. Default 5; with --full, 15
                     The stage fuzzing gives each parser so many seconds. Default 20; with --full, 60
                     A run with this variable notes no pass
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
# shellcheck source=lib/passes.sh
. "$here/lib/passes.sh"
read_passes

export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 TESTS_EFFORT=long
arguments=()
for argument in "$@"; do
  if [ "$argument" = --full ]; then TESTS_EFFORT=full; else arguments+=("$argument"); fi
done
set -- "${arguments[@]}"
[[ " $* " != *" --filter "* ]] || TESTS_SEED=${TESTS_SEED:-$RANDOM} exec bash "$here/run.sh" "$@"
[[ ${TESTS_SEED:-1} =~ ^[1-9][0-9]{0,8}$ ]] || refuse "TESTS_SEED must be a number from 1 to 999999999"

list_stages() {
  for stage in "${stages[@]}"; do printf '%-22s %3s min  %s\n' "$stage" "${minutes[$stage]:--}" "${description[$stage]}"; done
}

chosen=() builds=yes
while [ $# -gt 0 ]; do
  case "$1" in
    --help | -h) usage && exit 0 ;;
    --list) list_stages && exit 0 ;;
    --no-build) builds= ;;
    --oldest)
      [[ ${2:-} =~ ^[1-9][0-9]{0,5}$ ]] || refuse "--oldest needs a whole number of minutes"
      mapfile -t -O ${#chosen[@]} chosen < <(oldest_within "$2")
      shift
      ;;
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

# A pass counts only if the checkout is one commit from the build to the stage's end, and if no variable has weakened the stage.
commit=
[[ -z $builds || -n ${TESTS_SEARCH_S:-}${TESTS_RECORD:-} ]] || commit=$(clean_commit)
[ -n "$commit" ] || echo "warning: no pass will be noted; commit first, and leave out --no-build, TESTS_SEARCH_S and TESTS_RECORD"
echo "these stages will run:"
for stage in "${chosen[@]}"; do echo "  $stage ($(minutes_of "$stage") min)"; done

# Runs a stage, and notes its result. A stage that cannot run here ends with the status 77, and its last line says why.
run_stage() {
  local stage=$1 started=$SECONDS log="$work/$1.log" status seed=-
  [ -z "${has_seed[$stage]:-}" ] || seed=${TESTS_SEED:-$(next_seed "$stage")}
  echo "$stage${has_seed[$stage]:+, with the seed $seed}: ${description[$stage]}"
  # In a condition, bash would go on after a command of the stage has failed.
  set +e
  (set -e && TESTS_SEED=${seed/-/1} ${command[$stage]}) >"$log" 2>&1 </dev/null
  status=$?
  set -e
  seconds[$stage]=$((SECONDS - started))
  case $status in
    0) result[$stage]=passed ;;
    77) result[$stage]=skipped ;;
    *) result[$stage]=FAILED && tail -n 60 "$log" | sed 's/^/  /' ;;
  esac
  row_of "$stage"
  [ "$status" -eq 0 ] || return 0
  if [ -n "$commit" ] && [ "$(clean_commit)" = "$commit" ]; then
    note_pass "$stage" "$commit" $(((seconds[$stage] + 59) / 60)) "$seed"
  else
    echo "  tests/passes.txt does not get this pass, because the run did not build and test a commit with the usual settings"
  fi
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
  echo "  ${TESTS_SEED:+TESTS_SEED=$TESTS_SEED }tests/long.sh ${left[*]}"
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
