#!/usr/bin/env bash
# Builds all files of a release into one folder. docs/releasing.md describes them.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=$(dirname "$here")
# shellcheck source=lib/prerequisites.sh
. "$here/lib/prerequisites.sh"

usage() {
  cat <<'TXT'
deploy/release.sh FOLDER

Builds a release into the new or empty FOLDER: the packages for NuGet, npm and Debian, the native custody, the web app, the manual's
site, a CycloneDX list of components for each, the notices of third parties, and SHA256SUMS. Programs are built for this machine's
processor. It installs the Debian packages that the build lacks, and publishes nothing. See docs/releasing.md.
TXT
}

case "$#:${1:-}" in
  1:--help | 1:-h) usage; exit 0 ;;
  1:[!-]*) ;;
  *) usage >&2; exit 2 ;;
esac
[ -z "$(ls -A "$1" 2>/dev/null)" ] || { echo "$1 is not an empty folder; give each release a new one" >&2; exit 1; }
need_sdk
mapfile -t missing < <(lacking unzip:unzip)
need_packages "${missing[@]}"
install_npm_packages "$here/components"
[ -z "$(git -C "$root" status --porcelain 2>/dev/null)" ] || echo "warning: the release will have changes that are not committed" >&2

umask 022
mkdir -p "$1"
out=$(cd "$1" && pwd)
web="$root/client-sdk/web"
# TieredPGO slows the compiler; see quiet_build.
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 DOTNET_TieredPGO=0

echo "building the native custody"
custody=$("$here/native.sh" --out "$out")

echo "building the packages for NuGet"
pack_for_nuget "$out" "$custody"

echo "building the Debian packages of node, vault and custody"
"$here/package.sh" --custody "$custody" --out "$out" >/dev/null
"$here/package.sh" --vault --out "$out" >/dev/null
"$here/package.sh" --client --custody "$custody" --out "$out" >/dev/null

echo "building the web app and the package for npm"
# The compiler leaves the output of deleted sources there, and npm would pack it.
rm -rf "$web/sdk/dist"
"$here/package.sh" --app --out "$out" >/dev/null
(cd "$web" && npm pack --silent --workspace sdk --pack-destination "$out" >/dev/null)

echo "building custodian-trial for npx"
"$here/trial-package.sh" "$out" >/dev/null

echo "rendering the manual"
manual="custodian-manual_$(product_version)"
"$here/manual.sh" "$out/$manual" >/dev/null
tar --create --gzip --sort=name --owner=0 --group=0 --numeric-owner --remove-files --file "$out/$manual.tar.gz" --directory "$out" "$manual"

echo "listing the components"
node "$here/components/list.mjs" "$out" "$(product_version)"

# The checksums come last, so a folder that has them is whole.
sums=$(cd "$out" && find . -type f -printf '%P\0' | LC_ALL=C sort -z | xargs -0 sha256sum)
echo "$sums" >"$out/SHA256SUMS"
echo "version $(product_version) is in $out; the SHA-256 of its SHA256SUMS is $(sha256sum <"$out/SHA256SUMS" | cut -d' ' -f1)"
