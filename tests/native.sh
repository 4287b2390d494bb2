#!/usr/bin/env bash
# Builds custody as a native program. With this program, it runs the tests that start custody with real nodes, and then the vault's story.
# If you name a native program, it does not build one.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=../deploy/prerequisites.sh
. "$here/../deploy/prerequisites.sh"

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
if [ $# -eq 1 ]; then
  CUSTODY_PROGRAM=$(realpath "$1")
else
  echo "building the native program"
  CUSTODY_PROGRAM=$("$here/../deploy/native.sh" --out "$work" 2>"$work/build.log") || { tail "$work/build.log" >&2; exit 1; }
fi
export CUSTODY_PROGRAM DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1
quiet_build "$here/Custodian.EndToEnd.Tests"
# The native program always has ICU. So the two tests for .NET without ICU are left out.
dotnet test "$here/Custodian.EndToEnd.Tests/bin/Release/net10.0/Custodian.EndToEnd.Tests.dll" \
  --filter 'FullyQualifiedName~.Clients.&FullyQualifiedName!~WithoutNormalisation&Effort!=Long' --logger "console;verbosity=minimal"
"$here/../deploy/vault.sh"
