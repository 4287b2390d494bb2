#!/usr/bin/env bash
# Runs as much of tests/tools/Custodian.PlatformCheck as this machine can imitate: a system without TLS 1.3, arm64 under QEMU, and Windows
# under Wine. Wine has no ECDSA keys and names no cipher suite, so it can reach no server. It shows only files and the console.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=../../deploy/lib/prerequisites.sh
. "$here/../../deploy/lib/prerequisites.sh"
# shellcheck source=../lib/arm64.sh
. "$here/../lib/arm64.sh"
need_sdk
mapfile -t missing < <(lacking wine:wine /usr/lib/wine/wine64:wine64 qemu-aarch64:qemu-user /usr/bin/python3:python3)
need_packages "${missing[@]}"

project="$here/../tools/Custodian.PlatformCheck"
check="$project/$binaries/platform-check"
work=$(mktemp -d)
export TMPDIR=$work WINEPREFIX="$work/wine" WINEDEBUG=-all LANG=C.UTF-8
trap 'wineserver --kill 2>/dev/null || true; rm -rf "$work"' EXIT
umask 022

step() { echo "$((SECONDS / 60)) min $((SECONDS % 60)) s: $1"; }

# publish_for RUNTIME: puts the check and custody into a folder of that name, together with .NET for that platform.
publish_for() {
  MSBUILDDISABLENODEREUSE=1 dotnet publish "$project" -c Release --runtime "$1" --self-contained --output "$work/$1" -v q -nologo \
    --artifacts-path "$work/build" "${without_analyzers[@]}" -p:PublishReadyToRun=false -p:UseSharedCompilation=false
}

# without_tls VERSIONS COMMAND...: runs a command for which OpenSSL lacks these versions.
without_tls() {
  printf '%s\n' 'openssl_conf = init' '[init]' 'ssl_conf = ssl' '[ssl]' 'system_default = default' '[default]' "Protocol = $1" \
    >"$work/openssl.cnf"
  OPENSSL_CONF="$work/openssl.cnf" "${@:2}"
}

# Prints the name of a script that runs this arm64 program under QEMU.
emulated() {
  printf '#!/bin/sh\nexec qemu-aarch64 -L "%s" "%s" "$@"\n' "$work/arm64-root" "$work/linux-arm64/$1" >"$work/arm64-$1"
  chmod +x "$work/arm64-$1"
  echo "$work/arm64-$1"
}

step "without TLS 1.3, as on macOS and Windows 10"
without_tls -TLSv1.3 "$check"

step "without TLS 1.2 either, the test servers name the cause"
without_tls -TLSv1.3,-TLSv1.2 "$check" example >"$work/no-tls.log" || true
[ "$(grep -c 'The test servers cannot use TLS on this machine: .' "$work/no-tls.log")" -eq 2 ] || { cat "$work/no-tls.log" && exit 1; }

step "on arm64"
publish_for linux-arm64
make_arm64_root "$work/arm64-root"
arm64_custody=$(emulated custody)
CUSTODY_PROGRAM=$arm64_custody "$(emulated platform-check)" argon2 example private-files held-files

step "a key and an item of x86-64 come back on arm64, and the other way round"
SECOND_CUSTODY_PROGRAM=$arm64_custody "$check" custody
CUSTODY_PROGRAM=$arm64_custody "$check" custody

step "on Windows"
publish_for win-x64
# Wine would ask to install its own .NET and its browser engine.
WINEDLLOVERRIDES='mscoree,mshtml=' wineboot --init
WINEDLLOVERRIDES='mscoree,mshtml=' winecfg -v win10
wine "$work/win-x64/platform-check.exe" argon2 private-files held-files

step "at the console of Windows"
timeout 10m /usr/bin/python3 -B "$here/windows_console.py" "$work/win-x64"
step "all platforms passed"
