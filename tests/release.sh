#!/usr/bin/env bash
# tests/release.sh COMMIT: builds the programs of a released commit, unless it has done so before. Prints their folder in artifacts/. That
# has node/ and custody/. If the release has them, it also has vault/, app/, and node_modules/ with the SDK for browsers.
set -euo pipefail
root=$(dirname "$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)")
# shellcheck source=../deploy/lib/prerequisites.sh
. "$root/deploy/lib/prerequisites.sh"

commit=${1:?name a released commit}
folder="$root/artifacts/releases/$commit"
[ ! -d "$folder" ] || { echo "$folder"; exit 0; }
git -C "$root" cat-file -e "$commit^{commit}" 2>/dev/null || {
  echo "this copy of the repository lacks the commit $commit; in a shallow clone, run: git fetch --unshallow" >&2
  exit 1
}

export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1
echo "building the release $commit" >&2
source=$(mktemp -d)
trap 'rm -rf "$source"' EXIT
git -C "$root" archive "$commit" | tar -x -C "$source"
rm -rf "$folder.new"
mkdir -p "$folder.new"
# Up to version 1.4, custody lay directly in client-sdk/.
for program in node:custodian/Custodian.Node custody:client-sdk/{,programs/}Custodian.Cli vault:custodian/Custodian.Vault; do
  [ -d "$source/${program#*:}" ] || continue
  # Compiling ahead would take longer than it saves in the few starts of a test.
  quiet_build "$source/${program#*:}" -p:PublishReadyToRun=false
  mv "$source/${program#*:}/bin/Release/net10.0" "$folder.new/${program%%:*}"
done
if [ -d "$source/client-sdk/web/app" ]; then
  install_npm_packages "$source/client-sdk/web"
  for workspace in "$source"/client-sdk/web/{sdk,manual,app}; do
    [ ! -d "$workspace" ] || (cd "$workspace" && npm run --silent build) >&2
  done
  mv "$source/client-sdk/web/app/dist" "$folder.new/app"
  (
    cd "$source/client-sdk/web"
    npm ls --workspace sdk --omit dev --all --parseable | grep -o 'node_modules/.*' |
      xargs cp --recursive --dereference --parents --target-directory "$folder.new"
  )
fi
mv "$folder.new" "$folder"
echo "$folder"
