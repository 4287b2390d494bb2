#!/usr/bin/env bash
# deploy/trial-package.sh FOLDER: builds custodian-trial as a file for npx, .NET included, and prints the file's name.
# It runs on Linux with this machine's kind of processor, glibc and OpenSSL.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
# shellcheck source=lib/prerequisites.sh
. "$root/deploy/lib/prerequisites.sh"

if [ $# -ne 1 ] || [[ $1 == -* ]]; then
  echo "usage: deploy/trial-package.sh FOLDER" >&2
  exit 2
fi
need_sdk
need_node
umask 022
mkdir -p "$1"
out=$(cd "$1" && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 MSBUILDDISABLENODEREUSE=1 DOTNET_TieredPGO=0

program="$work/package/program"
dotnet publish "$root/custodian/testing/Custodian.Trial" -c Release --use-current-runtime --self-contained -p:PackAsTool=false \
  --artifacts-path "$work/build" -o "$program" "${without_analyzers[@]}" -p:UseSharedCompilation=false -v q -nologo >&2
rm -f "$program"/*.xml "$program"/*.pdb "$program/createdump"
cat >"$work/package/package.json" <<JSON
{
  "name": "@custodian/trial",
  "version": "$(product_version)",
  "description": "Custodians on your own machine, to develop an app against. No place for a real key.",
  "bin": { "custodian-trial": "program/custodian-trial" },
  "os": ["linux"],
  "cpu": ["$(node --print process.arch)"],
  "libc": ["glibc"],
  "dependencies": {}
}
JSON
file=$(cd "$work/package" && npm pack --silent --pack-destination "$out")
echo "$out/$file"
