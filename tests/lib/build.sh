# Sourced by tests/run.sh and tests/long.sh, after tests/lib/tools.sh: builds what the tests run, and lints it.
# shellcheck shell=bash disable=SC2154

output_of() { echo "$root/tests/suites/Custodian.$1.Tests/$binaries"; }

# Lints the Python files of this list, and checks their format. Add each new file to it.
lint_python() {
  local files=("$tests/lib/results.py" "$tests/python/check_retirement.py" "$tests/python/custodian_protocol/retiring.py")
  files+=("$tests"/python/{check_consent,check_owner_slot,check_slot,consent_vectors,mail_server,verify_receipt}.py)
  files+=("$tests"/python/{check_sheets,claim_sheet,custodian_protocol/sheets}.py "$tests/stages/mutation.py")
  files+=("$tests"/python/custodian_vault/{answer,backup,fields,request,slot}.py "$tests"/python/{check,open}_backup.py)
  files+=("$tests/python/at_terminal.py" "$tests/python/web_view.py" "$tests"/stages/networks/*.py "$tests/stages/windows_console.py")
  /usr/bin/black --quiet --check --diff --line-length 140 "${files[@]}"
  /usr/bin/flake8 --max-line-length 140 --extend-ignore E203 "${files[@]}"
}

# The same for shell scripts.
lint_shell() {
  local files=("$root/.ci/audit" "$tests"/stages/{branches,custodians-life,fresh-machine,machine,platforms,secrets,trimmed-app,upgrade}.sh)
  files+=("$tests/fuzz.sh" "$root/deploy/manual.sh" "$root/.ci/run" "$tests"/{long,release,lib/{selection,stages}}.sh)
  files+=("$root/deploy/trial-package.sh" "$tests"/lib/{arm64,operators-pages,virtual-machine}.sh)
  /usr/bin/shfmt --diff --indent 2 --case-indent "${files[@]}"
  /usr/bin/shellcheck --external-sources --source-path SCRIPTDIR "${files[@]}"
}

# The build checks the types, too.
build_web() { (cd "$root/client-sdk/web" && npm run --silent build); }

lint_web() { (cd "$root/client-sdk/web" && npm run --silent lint); }

check_format() { (cd "$root" && dotnet tool restore && dotnet csharpier check .); }

# await_job ID LOG ADVICE: ends the script if a background job has failed.
await_job() {
  wait "$1" && return
  head -n 40 "$2"
  echo "$3"
  exit 1
}

# Builds the solution and the code for browsers.
build_everything() {
  build_web >"$TMPDIR/web.log" 2>&1 &
  local web=$!
  quiet_build "$root/Custodian.sln"
  await_job "$web" "$TMPDIR/web.log" "client-sdk/web does not build"
  take_compiled_libraries Client Cli Vault Node Hsm EndToEnd
}

# The same with all linters and formatters.
build_and_lint_everything() {
  lint_python
  lint_shell
  { build_web && lint_web; } >"$TMPDIR/web.log" 2>&1 &
  local web=$!
  check_format >"$TMPDIR/format.log" 2>&1 &
  local formatter=$!
  quiet_build "$root/Custodian.sln" "${with_analyzers[@]}"
  await_job "$formatter" "$TMPDIR/format.log" "the code is not formatted; run: dotnet tool restore && dotnet csharpier format ."
  await_job "$web" "$TMPDIR/web.log" \
    "client-sdk/web does not build, or is not formatted; there, run: npm run format && npm run build && npm run lint"
  take_compiled_libraries Client Cli Vault Node Hsm EndToEnd
}

# Builds only these parts, without linters.
build_parts() {
  local part
  for part in "$@"; do
    case $part in
      Packages | *.*) ;;
      Web) build_web; quiet_build "$root/deploy/vault.slnf"; quiet_build "$tests/tools/Custodian.Device"
        quiet_build "$root/custodian/testing/Custodian.Trial" ;;
      Hsm) quiet_build "$tests/suites/Custodian.$part.Tests"; quiet_build "$root/custodian/Custodian.Node" ;;
      *) quiet_build "$tests/suites/Custodian.$part.Tests" ;;
    esac
  done
  take_compiled_libraries "$@"
}

# The build compiles the libraries of each program to this machine's code. The tests of these parts get those copies, and then need not
# compile them again.
take_compiled_libraries() {
  local part program library cli=client-sdk/programs/Custodian.Cli node=custodian/Custodian.Node
  local -A programs=([Client]=$cli [Cli]=$cli [Vault]="$cli custodian/Custodian.Vault" [Node]=$node [Hsm]=$node [EndToEnd]="$cli $node")
  for part in "$@"; do
    for program in ${programs[$part]:-}; do
      for library in "$root/$program/$binaries"/*.dll; do
        [ ! -e "$(output_of "$part")/${library##*/}" ] || cp "$library" "$(output_of "$part")"
      done
    done
  done
}
