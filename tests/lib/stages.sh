# Sourced by tests/long.sh and tests/lib/selection.sh: the stages, in their order. MINUTES is about how long a stage takes on two idle
# processors. If a stage grows past 20 minutes, split it.
# shellcheck shell=bash disable=SC2034,SC2154

stages=()
declare -A minutes description command has_seed tags

# fixed NAME MINUTES DESCRIPTION COMMAND: a stage that runs the same cases every time.
fixed() {
  stages+=("$1")
  minutes[$1]=$2 description[$1]=$3 command[$1]=$4
}

# seeded NAME MINUTES DESCRIPTION COMMAND: a stage whose cases depend on the seed.
seeded() {
  fixed "$@"
  has_seed[$1]=yes
}

# tagged PART NAME MINUTES DESCRIPTION [COMMAND]: a stage with the tests of a part that have its name as their tag. The last stage of a part
# also runs the tests without a tag, because their searches grow there, and get a new seed.
tagged() {
  seeded "$2" "$3" "$4" "${5:-run_tagged $1}"
  tags[$1]+=" $2"
}

tagged client client 6 "the SDK and custody, with their parsers under mutated input" "run_tagged client cli"
tags[cli]=${tags[client]}
seeded fuzzing 3 "our own C# parsers, fuzzed by coverage" fuzzing
tagged node node 5 "a node's code, over SQLite and PostgreSQL"
tagged vault vault 5 "the vault, also killed at each durable step"
tagged hsm hsm-memory 6 "the memory of a node and of its HSM's process, over 200,000 evaluations"
tagged hsm hsm-rest 12 "the HSM's code, with every error of every call"

tagged model model-changes 3 "every state of two devices that change or delete a key"
tagged model model-given 1 "every state of a change, while a second device uses the new secret"
tagged model model-browser 3 "every state of the browser's client"
tagged model model-rest 9 "the bound on guesses, and the other states of clients, witnesses, recovery sheets and the store"

fixed proof 2 "z3 proves the compiled field arithmetic of P-256, and finds each dropped carry" proof
fixed branches 3 "machine code that branches on a secret, from each compiler, on x86-64 and arm64 (QEMU)" branches
fixed timing 3 "times that depend on a secret; a benchmark, which fails only if it misses its control's leak" evidence

fixed mutation-formats 16 "small changes to Shamir, OPRF, keys, envelope and header, which tests must notice" mutation
fixed mutation-curve 7 "the same for a sample of the curve's lines" mutation
fixed mutation-argon2 15 "the same for a sample of Argon2id's lines" mutation
fixed mutation-node 6 "the same for a node's rules" mutation
fixed mutation-retirement 2 "the same for RetirementRule" mutation
fixed mutation-walk 3 "the same for WalkRule" mutation

tagged endtoend endtoend-crashes 4 "clients and nodes killed at every call"
tagged endtoend endtoend-hostile 5 "floods, slow connections and mutated calls"
tagged endtoend endtoend-attacks 4 "lying nodes, thieves and races"
tagged endtoend endtoend-promotions 6 "replicas, while a standby of PostgreSQL is promoted"
tagged endtoend endtoend-failover 8 "replicas, while they, PostgreSQL and S3 are killed, frozen and restored"
tagged endtoend endtoend-notices 1 "mails and webhooks, while servers and replicas are killed and the mail server is frozen"
tagged endtoend endtoend-hsm 4 "nodes on a TPM and on KMS; an HSM that is killed, stopped and starved under load"
tagged endtoend endtoend-keys 2 "a node's keys: rotated, adopted, retired and cloned"
tagged endtoend endtoend-restores 2 "restores, witnesses, and faults of a node's disk"
tagged endtoend endtoend-disks 1 "disks that lose writes, freeze, fill up or lose power; needs root"
tagged endtoend endtoend-node 2 "the operators' other commands, and overload"
tagged endtoend endtoend-rest 5 "what users do, broken connections, secrets in memory, and released data"

tagged web web-browsers 3 "the main story in Firefox and WebKit, and the SDK in an app's web view"
tagged web web-orca 2 "what the screen reader Orca says at sign-up and unlocking, to an heir, and of a PDF" web_orca
tagged web web-extension 4 "the browser extension in Chromium and Firefox, also after a break-in at the app's host"
tagged web web-release 2 "what older versions stored: a browser's storage, PostgreSQL databases, apps' data and interrupted key changes"
tagged web web-theft 7 "the steps after a theft, interrupted at each one"
tagged web web-moves 4 "moves to another holder of the key, interrupted at each step"
tagged web web-large 4 "large and many files, and the site's reproducible build"
tagged web years 14 "twenty years in which custodians leave and restore backups, until the service closes"
tagged web web-entrance 6 "every way into a vault: secret, passkey and key file"
tagged web web-sheets 5 "recovery sheets, for their owners and their holders, also in the demo"
tagged web web-demo 10 "the demo, and the shorter stories over several years"
tagged web web-runtimes 2 "the SDK under Metro, esbuild, webpack and pnpm, and in Bun, Deno and Node.js" web_runtimes
tagged web web-lines 5 "the app when answers are lost, files hang, or a portal answers"
tagged web web-rest 8 "the other stories in Chromium, and the SDK"

seeded quickstarts 1 "deploy/quickstart.sh and deploy/vault.sh, also with replicas and on TPMs" quickstarts
fixed secrets 2 "the page on a company's secrets, with restic, sops and ssh-add, through the loss of the vault and the laptop" secrets
fixed networks 7 "dead addresses, slow lines and name servers, and proxies, in network namespaces; needs root" networks
fixed fresh-trials 7 "the quick start and the demo, in a Debian that has only .NET and Node.js; needs root" fresh_machine
fixed fresh-tests 12 "tests/run.sh in such a Debian; needs root" fresh_machine
fixed platforms 4 "the SDK and custody on Windows (Wine), on arm64 (QEMU), and without TLS 1.3" platforms
fixed github 1 "the linters of the files for GitHub" github
fixed upgrade 2 "servers of version 1.7, upgraded one at a time and downgraded, with the custody of 1.7" upgrade
fixed release 18 "a release with its packages and its manual, and these files in the hands of their users" release_folder
fixed native 10 "custody as a native program, and a trimmed and a native app from the packages" native
fixed debian 8 "the Debian packages under systemd; needs root" "with_packages debian.sh"
fixed organisation 8 "the operators' pages, command by command, on eight systems; needs root" organisation
fixed container 2 "the container images, with the Kubernetes manifests; needs root" "with_packages container.sh"
fixed machine 13 "a node on a kernel's TPM in a virtual machine, through a power cut; needs root" "with_packages machine.sh"

# The commands run with the name of their stage in $stage, and with TESTS_EFFORT and TESTS_SEED.

run_tagged() { TESTS_STAGE=$stage run_tests "$@"; }

run_tests() { bash "$here/run.sh" --no-build "$@"; }

evidence() { timeout 15m dotnet "$here/tools/Custodian.Evidence/$binaries/Custodian.Evidence.dll" "$stage"; }

proof() {
  local missing
  mapfile -t missing < <(lacking z3:z3)
  need_packages "${missing[@]}"
  evidence
}

branches() { bash "$here/stages/branches.sh"; }

mutation() {
  local version=5.1.0 folder
  folder="$artifacts/stryker-$version"
  [ -x "$folder/dotnet-stryker" ] || dotnet tool install dotnet-stryker --version "$version" --tool-path "$folder"
  timeout 90m /usr/bin/python3 "$here/stages/mutation.py" "$folder/dotnet-stryker" "${stage#mutation-}"
}

fuzzing() {
  [ "$TESTS_EFFORT" = full ] || export TESTS_SEARCH_S=${TESTS_SEARCH_S:-20}
  bash "$here/fuzz.sh" --no-build
}

web_orca() {
  install_orca
  run_tagged web
}

web_runtimes() {
  install_npm_packages "$here/stages/web-runtimes"
  run_tagged web
}

# The seed chooses two of the variants.
quickstarts() {
  local variants=(quickstart.sh 'quickstart.sh --postgres' 'quickstart.sh --hsm tpm') at words
  variants+=('vault.sh --postgres' vault.sh 'quickstart.sh --hsm tpm --postgres')
  for at in "${!variants[@]}"; do
    [ "$TESTS_EFFORT" = full ] || [ $((at % 3)) -eq $((TESTS_SEED % 3)) ] || continue
    read -ra words <<<"${variants[$at]}"
    bash "$root/deploy/${words[0]}" "${words[@]:1}"
  done
}

secrets() { bash "$here/stages/secrets.sh"; }

networks() {
  local missing
  unshare --net true || { echo "skipped: only root can make network namespaces" && return 77; }
  mapfile -t missing < <(lacking ip:iproute2 microsocks:microsocks tinyproxy:tinyproxy-bin)
  need_packages "${missing[@]}"
  /usr/bin/python3 -B "$here/stages/networks"
}

fresh_machine() { bash "$here/stages/fresh-machine.sh" "${stage#fresh-}"; }

platforms() { bash "$here/stages/platforms.sh"; }

github() {
  need_conda_program actionlint actionlint "$artifacts/actionlint" https://github.com/rhysd/actionlint/releases
  need_conda_program check-jsonschema check-jsonschema "$artifacts/check-jsonschema" https://github.com/python-jsonschema/check-jsonschema
  actionlint "$root"/.github/workflows/*.yml
  check-jsonschema --builtin-schema vendor.dependabot "$root/.github/dependabot.yml"
}

upgrade() {
  local old
  old=$("$here/release.sh")
  bash "$here/stages/upgrade.sh" "$old"
}

# Several stages need the files of a release. The first of them builds it. SHA256SUMS is its last file.
need_release() {
  release="$work/built/release"
  [ ! -e "$release/SHA256SUMS" ] || return 0
  rm -rf "$release"
  "$root/deploy/release.sh" "$release"
}

release_folder() {
  need_release
  bash "$here/release-folder.sh" "$release"
}

native() {
  need_release
  bash "$here/stages/trimmed-app.sh" "$release"
  bash "$here/stages/native.sh" "$release/custody"
}

# with_packages SCRIPT: without root, the script says that it is skipped, and needs no package.
with_packages() {
  [ "$(id -u)" -eq 0 ] || exec bash "$here/stages/$1"
  need_release
  bash "$here/stages/$1" "$release"/custodian_*.deb "$release"/custodian-vault_*.deb
}

organisation() {
  [ "$(id -u)" -eq 0 ] || exec bash "$here/stages/one-organisation.sh"
  need_release
  bash "$here/stages/one-organisation.sh" "$release"
}
