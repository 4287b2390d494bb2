# Sourced by tests/run.sh: chooses the tests of a part. A test without the tag of a stage is fast. tests/gate.txt lists the tagged tests
# that the gate runs. A stage runs the tests with its tag, and the last stage of a part also runs the fast ones.
# shellcheck shell=bash disable=SC2154

# shellcheck source=stages.sh
. "$tests/lib/stages.sh"

# joined SEPARATOR PREFIX WORD...
joined() {
  local IFS=$1 prefix=$2
  shift 2
  echo "${*/#/$prefix}"
}

# Prints the stages whose tags the tests of a part may have.
tags_of() {
  local project=${1%.*}
  tr ' ' '\n' <<<"${tags[${project,,}]# }"
}

# Prints each tag of a part's tests that is mistyped, or names no stage of that part. Such a test would run as a fast one.
wrong_tags() {
  local names
  [[ $1 != Packages && $1 != *.* ]] || return 0
  names=$(tags_of "$1" | paste -sd '|')
  case $1 in
    Web) grep -rniE --include='*.ts' '^//\s*stages?\b' "$root"/client-sdk/web/*/test | grep -vE ":1:// Stage: ($names)$" ;;
    *)
      grep -rnoE --include='*.cs' 'Trait\("[^)]*\)' "$tests/suites/Custodian.$1.Tests" |
        grep -vE "\(\"Stage\", \"($names)\"\)$|\(\"Database\", \"(Both|Sqlite)\"\)$"
      ;;
  esac || true
}

# listed PART [once]: prints the names that the gate lists for a part, or only those with that word. In C#, a dot comes before a name.
listed() {
  local part=${1%.Slow} dot=.
  [ "$part" != Web ] || dot=
  awk -v part="${part,,}" -v word="${2:-}" -v dot="$dot" '$1 == part && (word == "" || $3 == word) { print dot $2 }' "$tests/gate.txt"
}

# Prints the names that a run leaves out.
skipped() {
  [ ${#unwanted[@]} -eq 0 ] || printf '%s\n' "${unwanted[@]}"
  [ -z "${TESTS_STAGE:-}" ] || [ "$TESTS_EFFORT" = full ] || listed "$1" once
}

# Prints the tags of the tests that a part must not run.
foreign_tags() {
  if [ -n "${TESTS_STAGE:-}" ]; then
    tags_of "$1" | grep -vx "$TESTS_STAGE" || true
  elif ! is_long && [[ $1 != *.* ]]; then
    tags_of "$1"
  fi
}

# Succeeds if a part runs only the tests with the tag of TESTS_STAGE.
needs_own_tag() { [ -n "${TESTS_STAGE:-}" ] && [ "$TESTS_STAGE" != "$(tags_of "$1" | tail -n 1)" ]; }

# Succeeds if a part runs only the tests that the gate lists.
needs_listing() { ! is_long && [[ $1 == *.* ]]; }

# Prints the filter for the test program of a part.
dotnet_filter() {
  local part=$1 conditions=(FullyQualifiedName~Custodian) names
  [ ${#wanted[@]} -eq 0 ] || conditions+=("($(joined '|' FullyQualifiedName~ "${wanted[@]}"))")
  mapfile -t names < <(skipped "$part")
  conditions+=("${names[@]/#/FullyQualifiedName!~}")
  mapfile -t names < <(foreign_tags "$part")
  conditions+=("${names[@]/#/Stage!=}")
  ! needs_own_tag "$part" || conditions+=("Stage=$TESTS_STAGE")
  if needs_listing "$part"; then
    mapfile -t names < <(listed "$part")
    conditions+=("($(joined '|' FullyQualifiedName~ "${names[@]}"))")
  fi
  mapfile -t names < <(tags_of "$part")
  [[ $part != *.Slow ]] || conditions+=("($(joined '|' Stage= "${names[@]}"))")
  [[ $part != *.Postgres ]] || conditions+=(Database=Both 'Database!=Sqlite')
  joined '&' '' "${conditions[@]}"
}

# Prints the pattern of the names that Vitest runs for a part.
web_pattern() {
  local pattern=^ names
  mapfile -t names < <(skipped "$1")
  [ ${#names[@]} -eq 0 ] || pattern+="(?!.*($(joined '|' '' "${names[@]}")))"
  mapfile -t names < <(listed "$1")
  ! needs_listing "$1" || pattern+="(?=.*($(joined '|' '' "${names[@]}")))"
  echo "$pattern.*($(joined '|' '' "${wanted[@]}"))"
}

# Prints the files that Vitest loads for a part. The tag of a file is its first line.
web_files() (
  cd "$root/client-sdk/web" || exit
  shopt -s globstar
  files=(*/test/**/*.test.ts)
  if needs_listing "$1"; then
    grep -lFf <(listed "$1") "${files[@]}" | xargs grep -l '^// Stage: '
  elif needs_own_tag "$1"; then
    grep -lx "// Stage: $TESTS_STAGE" "${files[@]}"
  else
    grep -LxFf <(foreign_tags "$1" | sed 's#^#// Stage: #') "${files[@]}"
  fi
)
