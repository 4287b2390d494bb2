#!/usr/bin/env bash
# Packs the SDK, installs it into an empty folder as an app's developer would, and runs the manual's whole programs there.
# If you name a folder of deploy/release.sh, it takes the packages from there.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=$(cd "$here/../.." && pwd)
# shellcheck source=../../deploy/lib/prerequisites.sh
. "$root/deploy/lib/prerequisites.sh"
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 MSBUILDDISABLENODEREUSE=1

folder=$(mktemp -d)
# NuGet installs a version only once. So each run packs a version of its own, and a release gets an empty cache.
version="$(product_version)-test${$}x$RANDOM" feed="$folder/feed"
if [ $# -gt 0 ]; then
  version=$(product_version) feed=$(realpath "$1")
  export NUGET_PACKAGES="$folder/cache"
fi
cache=$(dotnet nuget locals global-packages --list | sed 's/^[^:]*: //')
end() {
  [ -z "${trial_PID:-}" ] || kill "$trial_PID"
  rm -rf "$folder"
  [ -z "$cache" ] || rm -rf "$cache"/custodian.{cryptography,platform,protocol,client,client.testing,cli,vault.protocol,vault.client}/"$version"
}
trap end EXIT

quiet() {
  "$@" >"$folder/log" 2>&1 || { tail -n 30 "$folder/log"; echo "failed: $*"; exit 1; }
}

# Prints a code block of a page: block PAGE LANGUAGE NUMBER
block() { awk -v fence='```'"$2" -v wanted="$3" '/^```$/ { on = 0 } on; $0 == fence { on = ++count == wanted }' "$root/$1"; }

[ $# -gt 0 ] || quiet dotnet pack "$root/client-sdk/packages.slnf" -c Release -o "$feed" -p:PackageVersion="$version"

mkdir "$folder/app"
cd "$folder/app"
cat >nuget.config <<XML
<configuration><packageSources><add key="custodian" value="$feed" /></packageSources></configuration>
XML
cat >app.csproj <<XML
<Project Sdk="Microsoft.NET.Sdk">
  <PropertyGroup>
    <OutputType>Exe</OutputType>
    <TargetFramework>$framework</TargetFramework>
    <ImplicitUsings>enable</ImplicitUsings>
    <Nullable>enable</Nullable>
    <RunAnalyzers>false</RunAnalyzers>
  </PropertyGroup>
  <ItemGroup>
    <PackageReference Include="Custodian.Client" Version="$version" />
    <PackageReference Include="Custodian.Vault.Client" Version="$version" />
    <PackageReference Include="Custodian.Client.Testing" Version="$version" />
  </ItemGroup>
</Project>
XML
block client-sdk/README.md csharp 1 >Program.cs
cat >App.cs <<CS
using Custodian.Vault;

internal static class App
{
    internal static async Task RunAsync(Func<string, CancellationToken, ValueTask<string>> GetTokenAsync, string folderOfUser)
    {
$(block client-sdk/README.md csharp 2)
    }
}
CS
quiet dotnet run
grep -qx "the key came back" "$folder/log" || { cat "$folder/log"; exit 1; }

# Each of these pages has a whole program, in the block with that number, and shows what it prints.
for program in account.md:1 custody.md:1 sharing.md:1 new-key.md:2 sheets.md:1; do
  page=docs/apps/${program%:*}
  block "$page" csharp "${program#*:}" >Program.cs
  quiet dotnet run --no-restore
  block "$page" text 1 | diff - "$folder/log" || { echo "failed: the program of $page prints something else"; exit 1; }
done

# A copy of the sample builds on the packages. The solution builds it from their source, so only a release takes the time for this.
if [ $# -gt 0 ]; then
  mkdir "$folder/bank"
  tar -c -C "$root/client-sdk/samples/Bank" --exclude bin --exclude obj . | tar -x -C "$folder/bank"
  cp nuget.config "$folder/bank"
  quiet dotnet add "$folder/bank" package Custodian.Vault.Client --version "$version" --no-restore
  quiet dotnet build "$folder/bank"
fi

# This page's program needs trial nodes. Only a release takes the time for that too.
if [ $# -gt 0 ]; then
  page=docs/apps/own-accounts.md
  quiet dotnet tool install Custodian.Trial --version "$version" --tool-path "$folder/tools"
  coproc trial { exec "$folder/tools/custodian-trial"; }
  grep -q '^ready at' <&"${trial[0]}"
  block "$page" csharp 1 >Program.cs
  quiet dotnet run --no-restore
  block "$page" text 1 | diff --ignore-case - "$folder/log" || { echo "failed: the program of $page prints something else"; exit 1; }
fi

quiet dotnet tool install Custodian.Cli --version "$version" --tool-path "$folder/tools"
quiet "$folder/tools/custody" --help
grep -q "custody recover" "$folder/log" || { cat "$folder/log"; exit 1; }
echo "the packages install, and an app recovers a key with them"
