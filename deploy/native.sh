#!/usr/bin/env bash
# Builds the client as one file that runs without .NET.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
# shellcheck source=lib/prerequisites.sh
. "$root/deploy/lib/prerequisites.sh"

usage() {
  cat <<'TXT'
deploy/native.sh [--out FOLDER]

Builds custody as a native program for this machine's processor, installs the Debian packages that the build lacks, and prints the
program's name. It takes a few minutes. The program runs on Linux with the C library of this machine or a newer one, ICU and OpenSSL.

  --out FOLDER   where to put it (default: the current folder)
  --help         this text
TXT
}

out=.
while [ $# -gt 0 ]; do
  case "$1" in
    --out) out=${2:?--out wants a folder}; shift 2 ;;
    --help | -h) usage; exit 0 ;;
    *) usage >&2; exit 2 ;;
  esac
done
need_sdk
mapfile -t missing < <(lacking clang:clang objcopy:binutils /usr/include/zlib.h:zlib1g-dev)
need_packages "${missing[@]}" >&2

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 MSBUILDDISABLENODEREUSE=1
dotnet publish "$root/client-sdk/programs/Custodian.Cli" -c Release --use-current-runtime -p:PublishAot=true -p:PackAsTool=false \
  --artifacts-path "$work/build" -o "$work/out" "${without_analyzers[@]}" -p:UseSharedCompilation=false -v q -nologo >&2
install -D -m 0755 "$work/out/custody" "$out/custody"
echo "$out/custody"
