#!/usr/bin/env bash
# tests/release-folder.sh [FOLDER]: checks a folder of deploy/release.sh, and uses its files outside the checkout, as their users would.
# Without a folder, it builds one. The web project talks to the demo, so the solution and the web app must be built.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=$(dirname "$here")
# shellcheck source=../deploy/lib/prerequisites.sh
. "$root/deploy/lib/prerequisites.sh"
program=release total_steps=8
# shellcheck source=../deploy/lib/custodians.sh
. "$root/deploy/lib/custodians.sh"

export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1
unset XDG_STATE_HOME
mapfile -t missing < <(lacking jq:jq unzip:unzip)
install_prerequisites "${missing[@]}"
make_work_folder
version=$(product_version)

step "getting the release"
[ $# -gt 0 ] || "$root/deploy/release.sh" "$work/release"
release=$(realpath "${1:-$work/release}")
cd "$release"

step "checking the checksums, and that no file names this machine's folders or registries"
sha256sum --quiet --strict --check SHA256SUMS
diff <(cut -c 67- SHA256SUMS) <(find . -type f ! -name SHA256SUMS -printf '%P\n' | LC_ALL=C sort) || fail "SHA256SUMS lacks a file"
mkdir "$work/files"
for file in *; do
  case $file in
    *.deb) dpkg-deb --raw-extract "$file" "$work/files/$file" ;;
    *nupkg) unzip -q "$file" -d "$work/files/$file" ;;
    *.tgz | *.tar.gz) tar -xzf "$file" --one-top-level="$work/files/$file" ;;
    *) cp -r "$file" "$work/files" ;;
  esac
done
{
  printf '%s\n' "$root/" /tmp/tmp. /tmp/custodian-release. /tmp/custodian-long. "$HOME/.nuget"
  { npm config get registry && dotnet nuget list source --format short; } | sed -nE 's#.*https?://([^/@]*@)?([^/]+).*#\2#p'
} >"$work/traces"
# A text in a .NET program is UTF-16.
while read -r file; do
  ! grep -aoF -m 1 -f "$work/traces" <(tr -d '\0' <"$file") || fail "${file#"$work/files/"} has that trace of the build"
done < <(find "$work/files" -type f)

step "comparing the lists of components with the files"
# has FILE PURL...: the file's list names a component that begins with each of these.
has() {
  local purl
  for purl in "${@:2}"; do grep -qF "\"purl\": \"pkg:$purl" "components/$1.cdx.json" || fail "the list of $1 lacks $purl"; done
}
cache=$(dotnet nuget locals global-packages --list | sed 's/^[^:]*: //')
for file in custody *.deb *.nupkg *.tgz *.tar.gz; do
  list="components/$file.cdx.json"
  [ "$(jq -r '.metadata.component | "\(.version) \(.hashes[0].content)  \(.name)"' "$list")" = "$version $(sha256sum "$file")" ] ||
    fail "$list describes another file"
  jq -r '.components[] | select(.properties[0].value == "inside") | "\(.name) \(.version)"' "$list" >"$work/inside"
  ! grep -vxFf THIRD-PARTY-NOTICES.txt "$work/inside" || fail "THIRD-PARTY-NOTICES.txt lacks these components of $file"
  [[ $(jq -r .serialNumber "$list") == urn:uuid:* ]] || fail "$list has no serial number"
  if [[ $file == *.deb ]]; then
    copyright="$work/files/$file/usr/share/doc/${file%%_*}/copyright"
    [ -s "$copyright" ] || fail "$file has no copyright file"
    ! grep -vxFf "$copyright" "$work/inside" || fail "the copyright file of $file lacks these components"
  fi
  # Each library of a third party must be a file of a listed package.
  while read -r name number; do
    [ ! -d "$cache/${name,,}/$number" ] || find "$cache/${name,,}/$number" -type f -printf '%f\n'
  done <"$work/inside" >"$work/listed"
  ! find "$work/files/$file" \( -name '*.dll' -o -name '*.so' \) ! -iname 'custod*' -printf '%f\n' | grep -vxFf "$work/listed" ||
    fail "no component of $list has these files"
done
native=(nuget/Microsoft.NETCore.App.Runtime.NativeAOT. nuget/Grpc.Net.Client@ npm/zxcvbn@)
for file in custody custody_*.deb custodian_*.deb Custodian.Cli.linux-*.nupkg; do has "$file" "${native[@]}"; done
for file in custodian_*.deb custodian-vault_*.deb; do has "$file" nuget/SQLite@ nuget/Microsoft.AspNetCore.App.Runtime.; done
for file in custodian-app_* custodian-client-*.tgz; do has "$file" npm/%40noble/curves@ npm/hash-wasm@ npm/zxcvbn@; done
for list in components/custodian-app_*; do
  grep -qF '"expression": "GPL-2.0-only WITH' "$list" || fail "$list lacks the licence of the Liberation fonts"
done
[ -z "$(jq -r .serialNumber components/* | sort | uniq -d)" ] || fail "two lists have the same serial number"
# Ubuntu 22.04, Debian 12, Ubuntu 24.04 and Debian 13 each have only one version of ICU.
for file in custody_*.deb custodian_*.deb custodian-vault_*.deb; do
  for icu in libicu70 libicu72 libicu74 libicu76; do
    [[ $(dpkg-deb --field "$file" Depends) == *"$icu"* ]] || fail "$file does not take $icu"
  done
done
trial="custodian-trial-$version.tgz"
has "$trial" nuget/Microsoft.AspNetCore.App.Runtime.
for file in "$trial" "Custodian.Trial.$version.nupkg"; do has "$file" nuget/Microsoft.IdentityModel.Tokens@; done
has "custodian-manual_$version.tar.gz" npm/minisearch@
[ -s "$(echo "$work"/files/custodian-manual_*/*/index.html)" ] || fail "the manual has no first page"
has "Custodian.Client.$version.nupkg" nuget/Grpc.Net.Client@
! grep -lE 'pkg:(nuget/Grpc\.Tools|npm/vite)@' components/* || fail "these lists name a tool of the build"
for words in "Permission is hereby granted" "Apache License" "Redistribution and use in source and binary forms"; do
  grep -qF "$words" THIRD-PARTY-NOTICES.txt || fail "THIRD-PARTY-NOTICES.txt lacks the licence with \"$words\""
done

step "asking each program and package for its version"
cd "$work"
dotnet tool install Custodian.Cli --source "$release" --tool-path tool >/dev/null
dotnet tool install Custodian.Trial --source "$release" --tool-path tool >/dev/null
custodian=$(echo "$work"/files/custodian_*.deb/usr/lib/custodian/custodian)
custody="$release/custody"
for file in "$custodian" "$custody" tool/custody files/custodian-vault_*.deb/usr/lib/custodian-vault/custodian-vault \
  tool/custodian-trial "files/$trial/package/program/custodian-trial"; do
  [[ $("$file" --version) =~ ^"$version"(\+|$) ]] || fail "$file has another version"
done
for file in "$release"/*.deb; do [ "$(dpkg-deb --field "$file" Version)" = "$version" ] || fail "$file has another version"; done
for file in files/*.deb/usr/bin/custody; do cmp "$custody" "$file"; done

step "enrolling and recovering with custody, at three nodes of the Debian package"
make_authorities
for i in 1 2 3; do make_node "$(node_name "$i")"; done
start_nodes 3 2
# enrol_and_recover USER COMMAND...
enrol_and_recover() {
  local user=$1 options=(--set custodians.json --tokens "$1/{node_id}.jwt" --secret-stdin --quiet) secret="four words make sense"
  shift
  mkdir -p "$user/old" "$user/new"
  "$@" dev-token --dir issuer --set custodians.json --subject "$user" --out "$user/{node_id}.jwt" >/dev/null
  printf %s "$secret" | HOME="$work/$user/old" "$@" enroll "${options[@]}" --new-key "$user/key.pem" >/dev/null
  printf %s "$secret" | HOME="$work/$user/new" "$@" recover "${options[@]}" --out "$user/again.pem" >/dev/null
  cmp "$user/key.pem" "$user/again.pem"
  echo "      $user: the key came back"
}
# The host of .NET writes a trace on request. The native program has no host.
runs_on_dotnet() { [ -n "$(env "$@" COREHOST_TRACE=1 DOTNET_HOST_TRACE=1 tool/custody --version 2>&1 >/dev/null)" ]; }
enrol_and_recover native "$custody"
installed="$(dirname "$(readlink -f tool/custody)")/native/custody"
cmp "$custody" "$installed"
! runs_on_dotnet || fail "the tool does not start the native program"
enrol_and_recover tool tool/custody
runs_on_dotnet DOTNET_SYSTEM_GLOBALIZATION_INVARIANT=1 || fail "without ICU, the tool does not start .NET"
# A program that asks for a future glibc is what the real one is on an older system. One with an unknown loader is what it is on musl.
for change in 's/GLIBC_2\.3/GLIBC_9.3/g' 's/ld-linux/ld-other/'; do
  LC_ALL=C sed "$change" "$custody" >"$installed"
  runs_on_dotnet || fail "after $change, the tool does not start .NET"
done
enrol_and_recover tool-on-dotnet tool/custody
enrol_and_recover tool-for-any-system dotnet files/Custodian.Cli.any.*.nupkg/tools/*/any/custody.dll

step "running the manual's programs for .NET on the packages"
"$here/suites/packages.sh" "$release"

step "running the manual's first program for browsers on the package for npm"
cd "$root/client-sdk/web"
TESTS_NPM_PACKAGE="$release/custodian-client-$version.tgz" NO_COLOR=1 npx vitest run demo/test/developer.served.test.ts

step "getting a key and a file back from custodian-trial, as a .NET tool and through npx"
try_trial() {
  TESTS_TRIAL_COMMAND=$(printf '%s\n' "$@") NO_COLOR=1 npx vitest run sdk/test/trial.test.ts -t 'Trial_(Backend|Vault|Mistake)'
}
try_trial "$work/tool/custodian-trial"
jq -e '.runtimeOptions.includedFrameworks' "$work/files/$trial"/package/program/*.runtimeconfig.json >/dev/null ||
  fail "$trial needs an installed .NET"
try_trial npx --yes --offline --cache "$work/npm" "file:$release/$trial"
echo "the release is whole, and a .NET program, a web project and custody each get a key back with it"
