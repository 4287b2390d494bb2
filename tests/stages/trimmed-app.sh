#!/usr/bin/env bash
# tests/stages/trimmed-app.sh FOLDER: publishes trimmed-app.cs with the packages in a folder of deploy/release.sh, and runs it. The app is
# first trimmed, and then compiled to a native program. A warning of either step is an error.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=$(cd "$here/../.." && pwd)
# shellcheck source=../../deploy/lib/prerequisites.sh
. "$root/deploy/lib/prerequisites.sh"
feed=$(realpath "${1:?name a folder with the packages}")
version=$(product_version)

folder=$(mktemp -d)
end() {
  [ -z "${trial_PID:-}" ] || kill "$trial_PID"
  rm -rf "$folder"
}
trap end EXIT
# NuGet installs a version only once, so an earlier build of this version must not be in its cache.
export NUGET_PACKAGES="$folder/cache" DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 MSBUILDDISABLENODEREUSE=1

mkdir "$folder/app"
cd "$folder/app"
cp "$here/trimmed-app.cs" Program.cs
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
    <TreatWarningsAsErrors>true</TreatWarningsAsErrors>
    <TrimmerSingleWarn>false</TrimmerSingleWarn>
  </PropertyGroup>
  <ItemGroup>
    <PackageReference Include="Custodian.Vault.Client" Version="$version" />
  </ItemGroup>
  <ItemGroup Condition="'\$(KeepsWholeSdk)' == 'true'">
    <TrimmerRootAssembly Include="Custodian.Cryptography;Custodian.Platform;Custodian.Protocol;Custodian.Client" />
    <TrimmerRootAssembly Include="Custodian.Vault.Protocol;Custodian.Vault.Client" />
  </ItemGroup>
</Project>
XML

# The servers run in a process of their own, because Custodian.Client.Testing cannot be trimmed.
dotnet tool install Custodian.Trial --version "$version" --tool-path "$folder/tools" >/dev/null

publish() { dotnet publish -c Release --use-current-runtime --self-contained -p:UseSharedCompilation=false -v q "$@"; }

# check PROPERTY: publishes the app with this property, and runs it with new servers.
check() {
  local line=
  publish "-p:$1=true" -o "$folder/$1"
  coproc trial { exec "$folder/tools/custodian-trial" --vault --out "$folder/$1/trial"; }
  until [[ $line == "ready at "* ]]; do read -r line <&"${trial[0]}"; done
  (cd "$folder/$1" && ./app "${line#ready at }" trial/dotnet) || {
    echo "failed: the app with $1"
    exit 1
  }
  kill "$trial_PID"
  wait
}

check PublishTrimmed
check PublishAot

# The trimmer warns only about the code that it keeps. Here it keeps the whole SDK, including the parts that the app does not use.
publish -p:PublishTrimmed=true -p:KeepsWholeSdk=true -o "$folder/whole"
echo "a trimmed app and a native one work with the packages"
