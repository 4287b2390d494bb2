#!/usr/bin/env bash
# Builds the programs of version 1.7, unless it has done so before, and prints their folder. It has node/custodian, vault/custodian-vault
# and custody/custody. They need .NET 10, so the script installs that from conda-forge into artifacts/.
set -euo pipefail
root=$(dirname "$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)")
# shellcheck source=../deploy/lib/prerequisites.sh
. "$root/deploy/lib/prerequisites.sh"

commit=b2d385c0
folder="$root/artifacts/releases/$commit"

# dotnet_with PACKAGE VERSION: prints the folder of a .NET that has this package, and installs it if it is missing. The SDK and ASP.NET Core
# each get their own, because their packages can require different patch versions of the runtime.
dotnet_with() {
  local prefix="$root/artifacts/$1-$2"
  [ -d "$prefix" ] || command -v micromamba >/dev/null || {
    echo "version 1.7 needs .NET 10; install micromamba, which then gets $1 from conda-forge, and start again" >&2
    exit 1
  }
  need_conda_program "$prefix/lib/dotnet/dotnet" "$1=$2" "$prefix" https://dotnet.microsoft.com/download/dotnet/10.0 >&2
  echo "$prefix/lib/dotnet"
}

runtime=$(dotnet_with dotnet-aspnetcore 10.0)
[ ! -d "$folder" ] || { echo "$folder" && exit 0; }
git -C "$root" cat-file -e "$commit^{commit}" 2>/dev/null || {
  echo "this copy of the repository lacks the commit $commit; in a shallow clone, run: git fetch --unshallow" >&2
  exit 1
}

# The compiler of the SDK 10.0.100 rejects the node's extension members, with the error CS0570.
sdk=$(dotnet_with dotnet-sdk 10.0.401)
export DOTNET_ROOT=$sdk PATH="$sdk:$PATH" DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1
echo "building version 1.7" >&2
source=$(mktemp -d)
trap 'rm -rf "$source"' EXIT
git -C "$root" archive "$commit" | tar -x -C "$source"
# .NET reads global.json from the current folder, and today's asks for a newer SDK.
cd "$source"
rm -rf "$folder.new"
for program in node:custodian/Custodian.Node vault:custodian/Custodian.Vault custody:client-sdk/programs/Custodian.Cli; do
  # Compiling ahead would take longer than it saves in the few starts of a test.
  # With AppHostRelativeDotNet, a published program looks for .NET only at that path, and ignores its caller's DOTNET_ROOT.
  quiet_build "${program#*:}" -t:Publish -p:PublishDir="$folder.new/${program%%:*}" -p:PublishReadyToRun=false \
    -p:AppHostRelativeDotNet="$(realpath --canonicalize-missing --relative-to "$folder/${program%%:*}" "$runtime")"
done
mv "$folder.new" "$folder"
echo "$folder"
