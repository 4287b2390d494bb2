#!/usr/bin/env bash
# Measures Custodian and comparable programs alternately. Run with --help for the options.
set -euo pipefail

usage() {
  cat <<'TXT'
tests/bench.sh [--runs N] [--only NAME]...

Measures Custodian and comparable programs on this machine, alternately in each round. Prints a Markdown table of medians, spreads and
ratios. Writes them to bench.json beside README.md, with the machine and the versions. If it runs as root, it installs the other programs
from Debian packages, and SeaweedFS and moto from conda-forge. If a program is missing, its rows say that they were skipped. It
takes about an hour, and 3 GB of disk while it runs. Nothing else should run at the same time.

  --runs N      measure everything N times, and then print the median of the runs with their range
  --only NAME   run only this benchmark; can be repeated:
                  saturated   Evaluate with 64 callers against the bare module, and whole recoveries against tang
                  evaluate    Evaluate on an idle node, against its parts
                  deposit     Prepare and Deposit with 64 callers, against the bare module and bare commits
                  overload    a node that gets four times what it can do, against the same node at its capacity
                  tpm         Evaluate on swtpm against its bare commands, and a node whose TPM is slow and overloaded
                  crowd       recoveries and Stops at a node with the slow TPM, while five logins flood it with all their sheets
                  kms         the calls to AWS KMS that an Evaluate makes, counted at moto
                  recovery    from the secret to the key at simulated round trips
                  command     custody recover, native, as the installed tool and on .NET, against clevis decrypt
                  argon2id    against the argon2 command and two packages
                  scale       a million accounts against a thousand
                  sheets      a claim among a million recovery sheets against a thousand, and a made-up token against a forged one
                  log         the audit log: its cost for an Evaluate, and a million entries
                  memory      the memory that an Evaluate allocates, and the garbage collections
                  notices     Evaluate and memory while mail server and webhook are dead, and 100,000 notices wait
                  business    the time until a waiting business has an answer, and for each of many answers
                  vault       encrypt a large file against age, and open a long list, also on a new device
                  transfer    store a file in a vault and fetch it, against curl and nginx
                  backup      an encrypted backup against an export, with 10,000 small items and with 1 GB
                  news        a business's call for news with 100,000 stored answers against 1,000
                  replicas    Evaluate over PostgreSQL against SQLite: idle, with 64 callers, and with two replicas
                  s3          a vault's upload and download through S3, against the S3 client alone
                  browser     the web app in Chromium: unlocking, 10,000 items, a drop of files, and memory; Argon2id in Node.js
                  distance    open the web app, unlock and sign up at 200 ms and 10 Mbit/s
  --help        this text

The median decides whether a goal is met. Exit status 0 if everything was measured, even if goals were missed.
TXT
}

only=()
runs=1
while [ $# -gt 0 ]; do
  case "$1" in
    --only)
      [ $# -ge 2 ] || { usage >&2; exit 2; }
      only+=(--only "$2")
      shift 2
      ;;
    --runs)
      [[ ${2:-} =~ ^[1-9][0-9]*$ ]] || { usage >&2; exit 2; }
      runs=$2
      shift 2
      ;;
    --help | -h) usage; exit 0 ;;
    *) usage >&2; exit 2 ;;
  esac
done
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=$(dirname "$here")
# shellcheck source=../deploy/lib/prerequisites.sh
. "$root/deploy/lib/prerequisites.sh"
# shellcheck source=lib/tools.sh
. "$here/lib/tools.sh"

export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1
install_prerequisites

folder=$(mktemp -d)
# Root runs PostgreSQL as another user, who must reach its folder.
chmod 711 "$folder"
trap 'stop_shared_servers; rm -rf "$folder"' EXIT
trap 'exit 130' INT
trap 'exit 143' TERM
export TMPDIR="$folder"

# The emulator and the libraries that reach it.
mapfile -t tpm_packages < <(printf '%s\n' "${short_packages[@]}" | grep -E ':(swtpm|libtss2-)')

wants() { [ ${#only[@]} -eq 0 ] || [[ " ${only[*]} " == *" $1 "* ]]; }

# The servers lie on the same disk as the SQLite databases. PostgreSQL syncs each commit. SeaweedFS syncs no object, neither for the vault
# nor for the client that it is compared with. If a server cannot be installed, that ends only the subshell.
start_servers() {
  unset TESTS_POSTGRES TESTS_S3
  if { wants replicas || wants s3; } && (install_postgres); then start_shared_server postgres "$folder/postgres" 'max_connections = 300'; fi
  if wants s3 && (install_s3); then start_shared_server s3 "$folder/s3"; fi
  await_shared_servers
}

prepare_browser() {
  local web="$root/client-sdk/web" missing
  mapfile -t missing < <(lacking chromium:chromium)
  need_packages "${missing[@]}"
  install_npm_packages "$here/providers/oidc-provider"
  install_npm_packages "$web"
  quiet_build "$root/deploy/vault.slnf"
  (cd "$web" && npm run --silent build)
}

measure() {
  local peers programs=()
  mapfile -t peers < <(lacking argon2:argon2 /usr/libexec/tangd:tang-common clevis:clevis socat:socat curl:curl age:age)
  if wants tpm || wants crowd; then mapfile -t -O ${#peers[@]} peers < <(lacking "${tpm_packages[@]}"); fi
  # If need_packages cannot install them, it ends its shell. So it runs in a subshell.
  (need_packages "${peers[@]}") || echo "without ${peers[*]}: their rows are skipped" >&2

  command -v nginx >/dev/null || take_file nginx /usr/sbin/nginx
  export PATH="$PATH:$folder"
  # The first call only installs, in a subshell that a failure may end. The second one changes the PATH.
  if wants kms && (install_moto); then install_moto; fi

  echo "building" >&2
  quiet_build "$here/tools/Custodian.Benchmarks"
  if wants command && "$root/deploy/native.sh" --out "$folder" >/dev/null; then
    pack_for_nuget "$folder/feed" "$folder/custody"
    dotnet tool install Custodian.Cli --source "$folder/feed" --tool-path "$folder/tool" >&2
    programs+=(--native "$folder/custody" --tool "$folder/tool/custody")
  fi
  if wants browser || wants distance; then prepare_browser >&2; fi
  start_servers >&2
  "$here/tools/Custodian.Benchmarks/$binaries/Custodian.Benchmarks" compare --runs "$runs" "${only[@]}" "${programs[@]}" \
    --json "$root/bench.json"
}

measure
