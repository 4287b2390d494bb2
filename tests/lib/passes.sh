# Sourced by tests/long.sh, after tests/lib/stages.sh: reads and writes tests/passes.txt, which has the last pass of each stage.
# shellcheck shell=bash disable=SC2154

passes="$here/passes.txt"
declare -A passed_at minutes last_seed size

# A stage that has no pass yet counts with these minutes.
unknown_minutes=20

read_passes() {
  local stage rest
  while read -r stage rest; do
    read -r "passed_at[$stage]" "minutes[$stage]" "last_seed[$stage]" "size[$stage]" <<<"$rest"
  done < <(tr -d '\r' <"$passes" | grep '^[a-z]')
}

# note_pass STAGE COMMIT MINUTES SEED SIZE: it reads the file again, because another run or a merge may have changed it.
note_pass() {
  local stage row='%-22s %-10s %7s %6s  %s\n'
  read_passes
  passed_at[$1]=$2 minutes[$1]=$3 last_seed[$1]=$4 size[$1]=$5
  # shellcheck disable=SC2059
  {
    echo "# The last pass of each stage. tests/long.sh writes this file; commit it."
    printf "$row" "# stage" commit minutes seed size
    for stage in "${stages[@]}"; do
      printf "$row" "$stage" "${passed_at[$stage]:--}" "${minutes[$stage]:--}" "${last_seed[$stage]:--}" "${size[$stage]:--}"
    done
  } >"$passes.new"
  mv "$passes.new" "$passes"
}

# has_inputs_of STAGE COMMIT: succeeds if the stage's inputs in this checkout are those of the commit.
has_inputs_of() {
  local paths
  read -ra paths <<<"${inputs[$1]}"
  git -C "$root" diff --quiet "$2^{commit}" -- "${paths[@]}" 2>/dev/null || return 1
  [ -z "$(git -C "$root" ls-files --others --exclude-standard -- "${paths[@]}")" ]
}

has_passed_on_this_code() { [ "${passed_at[$1]:--}" != - ] && has_inputs_of "$1" "${passed_at[$1]}"; }

# Prints the number of commits since the last pass of a stage. Fails if the history has no pass of it.
age_of() { [ "${passed_at[$1]:--}" != - ] && git -C "$root" rev-list --count "${passed_at[$1]}..HEAD" 2>/dev/null; }

minutes_of() { if [[ ${minutes[$1]:-} =~ ^[0-9]+$ ]]; then echo "${minutes[$1]}"; else echo "$unknown_minutes"; fi; }

# The seed grows by one with each pass, so that cases can take turns. After a failure, the same seed runs again. The gate has the seed 1.
next_seed() { if [[ ${last_seed[$1]:-} =~ ^[0-9]+$ ]]; then echo $((last_seed[$1] + 1)); else echo 2; fi; }

# Prints the stages that are due, each with its age. Those whose inputs have changed come first, and among them the oldest.
due_stages() {
  local stage has_changed
  for stage in "${stages[@]}"; do
    has_changed=1
    ! has_passed_on_this_code "$stage" || has_changed=0
    [ "$has_changed" -eq 1 ] || [ -n "${has_seed[$stage]:-}" ] || continue
    echo "$has_changed $stage $(age_of "$stage" || echo inf)"
  done | LC_ALL=C sort --stable --key 1,1gr --key 3,3gr | cut -d ' ' -f 2,3
}

# Prints the due stages that fit into so many minutes. The first one always fits, or a long stage would never run.
due_within() {
  local left=$1 stage needed is_first=yes
  while read -r stage _; do
    needed=$(minutes_of "$stage")
    [ -n "$is_first" ] || [ "$needed" -le "$left" ] || continue
    echo "$stage"
    left=$((left - needed)) is_first=
  done < <(due_stages)
}

# say_stages WORDS: prints the words and the stages of the input, if it has any.
say_stages() { xargs --no-run-if-empty echo "$1:" | fold --spaces --width 140; }

say_old_stages() {
  due_stages | awk '$2 == "inf" || $2 >= 100 { print $1 }' | say_stages "these stages have no pass in the last 100 commits"
}

say_stages_not_passed() {
  local stage missing=() partial=()
  for stage in "${stages[@]}"; do
    if ! has_passed_on_this_code "$stage"; then
      missing+=("$stage")
    elif [ "${size[$stage]}" = usual ]; then
      partial+=("$stage")
    fi
  done
  say_stages "warning: these stages have not passed on this code" <<<"${missing[*]}"
  say_stages "warning: these stages have passed on this code, but not with --full" <<<"${partial[*]}"
}
