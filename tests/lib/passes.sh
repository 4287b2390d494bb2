# Sourced by tests/long.sh, after tests/lib/stages.sh: reads and writes tests/passes.txt, which has the last pass of each stage.
# shellcheck shell=bash disable=SC2154

passes="$here/passes.txt"
declare -A passed_at minutes last_seed

read_passes() {
  local stage rest
  while read -r stage rest; do
    read -r "passed_at[$stage]" "minutes[$stage]" "last_seed[$stage]" <<<"$rest"
  done < <(tr -d '\r' <"$passes" | grep '^[a-z]')
}

# note_pass STAGE COMMIT MINUTES SEED: it reads the file again, because another run or a merge may have changed it.
note_pass() {
  local stage row='%-22s %-10s %7s %6s\n'
  read_passes
  passed_at[$1]=$2 minutes[$1]=$3 last_seed[$1]=$4
  # shellcheck disable=SC2059
  {
    echo "# The last pass of each stage. tests/long.sh writes this file; commit it."
    printf "$row" "# stage" commit minutes seed
    for stage in "${stages[@]}"; do printf "$row" "$stage" "${passed_at[$stage]:--}" "${minutes[$stage]:--}" "${last_seed[$stage]:--}"; done
  } >"$passes.new"
  mv "$passes.new" "$passes"
}

# Prints the commit of this checkout, or nothing if a file other than the passes differs from that commit.
clean_commit() {
  [ -n "$(git -C "$root" status --porcelain -- . ':!tests/passes.txt' 2>&1)" ] || git -C "$root" rev-parse --short=8 HEAD
}

minutes_of() { if [[ ${minutes[$1]:-} =~ ^[0-9]+$ ]]; then echo "${minutes[$1]}"; else echo 20; fi; }

# The seed grows by one with each pass, so that cases can take turns. After a failure, the same seed runs again. The gate has the seed 1.
next_seed() { if [[ ${last_seed[$1]:-} =~ ^[0-9]+$ ]]; then echo $((last_seed[$1] + 1)); else echo 2; fi; }

# Prints all stages, ordered by the number of commits since their last pass. Those without a pass in this history come first.
oldest_first() {
  local stage
  for stage in "${stages[@]}"; do
    echo "$(git -C "$root" rev-list --count "${passed_at[$stage]:-none}..HEAD" -- 2>/dev/null || echo inf) $stage"
  done | LC_ALL=C sort --stable --key 1,1gr | cut -d ' ' -f 2
}

# Prints the oldest stages that fit into so many minutes. The first one always fits, or a long stage would never run.
oldest_within() {
  local left=$1 stage needed is_first=yes
  for stage in $(oldest_first); do
    needed=$(minutes_of "$stage")
    [ -n "$is_first" ] || [ "$needed" -le "$left" ] || continue
    echo "$stage"
    left=$((left - needed)) is_first=
  done
}
