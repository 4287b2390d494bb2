# Sourced by tests/long.sh: its stages, in their order. If a stage grows past 20 minutes, split it.
# shellcheck shell=bash disable=SC2034,SC2154

stages=()
declare -A description command earlier

# script NAME DESCRIPTION COMMAND: a stage that runs one of the functions at the end of this file.
script() {
  stages+=("$1")
  description[$1]=$2 command[$1]=$3
}

# tests NAME DESCRIPTION [TEXT...]: a stage with tests of one part of tests/run.sh. The first word of its name is the part. It has the
# tests with one of the texts in their names, unless an earlier stage has them. The last stage of each part has no text, and so has all
# other tests. That way, each test is in exactly one stage.
tests() {
  local part=${1%%-*} texts=("${@:3}")
  script "$1" "$2" "run_whole $part ${texts[*]/#/--filter } ${earlier[$part]:-}"
  earlier[$part]+=" ${texts[*]/#/--except }"
}

tests client "the SDK and custody, with their parsers under mutated input"
script fuzzing "our own C# parsers, fuzzed by coverage" fuzzing
tests node "a node's code, over SQLite and PostgreSQL"
tests vault "the vault, also killed at each durable step"
tests hsm-memory "the memory of a node and of its HSM's process, over 200,000 evaluations" HostMemoryTests
tests hsm-rest "the HSM's code, with every error of every call"

tests model-changes "every state of two devices that change or delete a key" TwoDevices_EveryFault
tests model-given "every state of a change, while a second device uses the new secret" ChangeAndOneGivenItsNewRecord
tests model-browser "every state of the browser's client" BrowserStateTests
tests model-guesses "the bound on guesses, in every state of a node" GuessModelTests
tests model-rest "the other states of clients, witnesses, recovery sheets and the store"

script proof "z3 proves the compiled field arithmetic of P-256, and finds each carry that is dropped" proof
script timing "times that depend on a secret; a benchmark, which fails only if it misses its control's leak" "evidence timing"

script mutation-formats "small changes to Shamir, OPRF, keys, envelope and header, each of which a test must notice" "mutation formats"
script mutation-curve "the same for a sample of the curve's lines" "mutation curve"
script mutation-argon2 "the same for a sample of Argon2id's lines" "mutation argon2"
script mutation-node "the same for a node's rules" "mutation node"
script mutation-retirement "the same for RetirementRule" "mutation retirement"
script mutation-walk "the same for WalkRule" "mutation walk"

tests endtoend-crashes "clients and nodes killed at every call" CrashMatrixTests
tests endtoend-hostile "floods, slow connections and mutated calls" .Hostile.
tests endtoend-attacks "lying nodes, thieves and races" .Attacks. .Concurrency.
tests endtoend-promotions "replicas, while a standby of PostgreSQL is promoted" .Failover.PromotionTests
tests endtoend-failover "replicas, while they, PostgreSQL and S3 are killed, frozen and put back" .Failover.
tests endtoend-notices "mails and webhooks, while servers and replicas are killed and the mail server is frozen" Tests.Notices.
tests endtoend-hsm "an HSM that is killed, stopped and starved under load" HsmWeatherTests IsolationTests
tests endtoend-keys "a node's keys: rotated, adopted, retired and cloned" KeyLifeTests KeyAdoptionTests CloneTests
tests endtoend-node "the operators' other commands, overload, and faults of a node's disk" Tests.Node.
tests endtoend-rest "what users do, broken connections, secrets in memory, and released data"

tests web-browsers "the main story in Firefox and WebKit" OtherBrowser_
tests web-extension "the browser extension in Chromium and Firefox, also after a break-in at the app's host" BreakIn_ Extension_
script web-release "this version goes on with a release's browser profile, PostgreSQL and walks; the story of recovery sheets" web_release
earlier[web]+=" --except Release_Filled --except Sheets_ThreeOfAnna"
tests web-theft "the steps after a theft, broken off at each one" Walk_
tests web-moves "moves to another holder of the key, broken off at each step" Move_ MoveTo
tests web-large "large and many files, and the site's reproducible build" File_Of250 Transfer_TenTimes Drop_AFolderOfTwoHundred MakeSite_InAnother
script years "twenty years in which every custodian is replaced twice, also for the clients of the fourth release" years
earlier[web]+=" --except TwentyYears_"
tests web-entrance "every way into a vault: secret, passkey, and after a theft" Unlock Account_ Passkey ForgottenSecret_ Theft_ FirstUse_
tests web-demo "the demo, and the shorter stories over several years" Demo_ Years_
tests web-rest "the other stories in Chromium"

tests packages "the packages for .NET, and the sample bank built on them"
script quickstarts "deploy/quickstart.sh and deploy/vault.sh, also with replicas and on TPMs" quickstarts
script fresh-trials "the quick start and the demo, in a Debian that has only the .NET SDK and Node.js; needs root" "fresh_machine trials"
script fresh-tests "tests/run.sh in such a Debian; needs root" "fresh_machine tests"
script manual "the manual as a site, with the API reference of both SDKs, and each of its links" manual
script github "the linters of the files for GitHub" github
script upgrade "nodes of the first release, upgraded one at a time and rolled back" upgrade
script released-custody "the custody of the second release, at today's vault" released_custody
script released-sheets "the custody of the third release, at a vault that recovery sheets have opened" released_sheets
script native "custody as a native program" native
script release "a release, and its files in the hands of their users" release_folder
script debian "the Debian packages under systemd; needs root" debian
script organisation "the page on installing, command by command, on six systems; needs root" organisation
script container "the container images, with the Kubernetes manifests; needs root" container

run_whole() { TESTS_EFFORT=whole bash "$here/run.sh" --no-build "$@"; }

evidence() { timeout 15m dotnet "$here/Custodian.Evidence/bin/Release/net10.0/Custodian.Evidence.dll" "$1"; }

proof() {
  local missing
  mapfile -t missing < <(lacking z3:z3)
  need_packages "${missing[@]}"
  evidence proof
}

mutation() {
  local version=5.1.0 folder
  folder="$artifacts/stryker-$version"
  [ -x "$folder/dotnet-stryker" ] || dotnet tool install dotnet-stryker --version "$version" --tool-path "$folder"
  timeout 30m /usr/bin/python3 "$here/mutation.py" "$folder/dotnet-stryker" "$1"
}

fuzzing() { bash "$here/fuzz.sh" --no-build; }

web_release() {
  local old
  old=$("$here/release.sh" 469ac0ce)
  TESTS_RELEASED_CUSTODY="$old/custody/custody" run_whole web --filter Release_Filled --filter Walk_That --filter Sheets_ThreeOfAnna
}

years() {
  local old
  old=$("$here/release.sh" 94357aa0)
  TESTS_RELEASE="$old" run_whole web --filter TwentyYears_
}

released_sheets() {
  local old
  old=$("$here/release.sh" 469ac0ce)
  TESTS_RELEASED_CUSTODY="$old/custody/custody" run_whole endtoend --filter SheetStoryTests
}

quickstarts() {
  local script
  for script in quickstart.sh vault.sh; do
    bash "$root/deploy/$script"
    bash "$root/deploy/$script" --postgres
  done
  bash "$root/deploy/quickstart.sh" --hsm tpm
  bash "$root/deploy/quickstart.sh" --hsm tpm --postgres
}

fresh_machine() { bash "$here/fresh-machine.sh" "$1"; }

manual() { "$root/deploy/manual.sh" "$work/manual"; }

github() {
  need_conda_program actionlint actionlint "$artifacts/actionlint" https://github.com/rhysd/actionlint/releases
  need_conda_program check-jsonschema check-jsonschema "$artifacts/check-jsonschema" https://github.com/python-jsonschema/check-jsonschema
  actionlint "$root"/.github/workflows/*.yml
  check-jsonschema --builtin-schema vendor.dependabot "$root/.github/dependabot.yml"
}

upgrade() {
  local old
  old=$("$here/release.sh" 9385c39)
  bash "$here/upgrade.sh" "$old/node" "$old/custody"
}

released_custody() {
  local old third
  old=$("$here/release.sh" ff55629)
  third=$("$here/release.sh" 469ac0ce)
  bash "$here/released-custody.sh" "$old/custody/custody" "$third/custody/custody"
}

# Several stages need the Debian packages of node and vault. The first of them builds both.
build_packages() {
  packages="$work/packages"
  compgen -G "$packages/custodian_*.deb" || "$root/deploy/package.sh" --out "$packages"
  compgen -G "$packages/custodian-vault_*.deb" || "$root/deploy/package.sh" --vault --out "$packages"
}

native() {
  build_packages
  dpkg-deb --extract "$packages"/custodian_*.deb "$packages/files"
  bash "$here/native.sh" "$packages/files/usr/bin/custody"
}

release_folder() { bash "$here/release-folder.sh"; }

# with_packages SCRIPT: without root, the script says that it is skipped, and needs no package.
with_packages() {
  [ "$(id -u)" -eq 0 ] || exec bash "$here/$1"
  build_packages
  bash "$here/$1" "$packages"/custodian_*.deb "$packages"/custodian-vault_*.deb
}

debian() { with_packages debian.sh; }

organisation() {
  [ "$(id -u)" -eq 0 ] || exec bash "$here/one-organisation.sh"
  build_packages
  "$root/deploy/package.sh" --client --out "$packages"
  "$root/deploy/package.sh" --app --out "$packages"
  bash "$here/one-organisation.sh" "$packages"
}

container() { with_packages container.sh; }
