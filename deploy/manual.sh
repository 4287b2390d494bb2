#!/usr/bin/env bash
# Renders the manual as a site.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=$(dirname "$here")
# shellcheck source=lib/prerequisites.sh
. "$here/lib/prerequisites.sh"

usage() {
  cat <<'TXT'
deploy/manual.sh FOLDER

Renders the pages of docs/ into the new or empty FOLDER, with a search, the diagrams, and the API reference of both SDKs. Open its
index.html in a browser, or copy the folder to any web server. The site needs no network. The first run fetches its tools from NuGet and
npm.
TXT
}

case "$#:${1:-}" in
  1:--help | 1:-h) usage && exit 0 ;;
  1:[!-]*) ;;
  *) usage >&2 && exit 2 ;;
esac
[ -z "$(ls -A "$1" 2>/dev/null)" ] || {
  echo "$1 is not an empty folder; give each site a new one" >&2
  exit 1
}
need_sdk
need_node
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1
web="$root/client-sdk/web"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

echo "reading the SDK for .NET"
# docfx has 500 MB, so it is not among the tools that every build restores.
docfx_version=2.81.0
docfx="$root/artifacts/docfx-$docfx_version/docfx"
[ -x "$docfx" ] || dotnet tool install docfx --version "$docfx_version" --tool-path "${docfx%/*}" >/dev/null
# The package for tests needs all other packages. docfx needs their dependencies beside them.
quiet_build "$root/custodian/testing/Custodian.Client.Testing" --artifacts-path "$work/build" --output "$work/sdk" \
  -p:CopyLocalLockFileAssemblies=true
cat >"$work/docfx.json" <<'JSON'
{ "metadata": [{ "dest": "described",
  "src": [{ "src": "sdk", "files": ["Custodian.*.dll"], "exclude": ["Custodian.Core.dll", "Custodian.Platform.dll"] }] }] }
JSON
"$docfx" metadata "$work/docfx.json" --disableGitFeatures >"$work/docfx.log" || {
  tail -n 20 "$work/docfx.log" >&2
  exit 1
}

echo "rendering the pages"
install_npm_packages "$web"
(cd "$web" && npm run --silent generate --workspace sdk && npm run --silent build --workspace manual)
node "$web/manual/src/make-site.ts" "$1" "$(product_version)" "$work/described"
echo "open $(realpath "$1")/index.html"
