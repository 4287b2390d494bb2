#!/usr/bin/env bash
# Checks under QEMU that the machine code of P-256, Shamir's scheme and Argon2id neither branches on a secret nor indexes by one. The tests
# check that in the IL, but a compiler could add a branch. So this runs each compiler's code, for x86-64 and arm64.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=../../deploy/lib/prerequisites.sh
. "$here/../../deploy/lib/prerequisites.sh"
# shellcheck source=../lib/arm64.sh
. "$here/../lib/arm64.sh"
need_sdk
mapfile -t missing < <(lacking qemu-aarch64:qemu-user clang:clang objcopy:binutils /usr/include/zlib.h:zlib1g-dev)
need_packages "${missing[@]}"

project="$here/../tools/Custodian.Evidence"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export TRACE_FILE="$work/trace" DOTNET_SYSTEM_GLOBALIZATION_INVARIANT=1

# publish FOLDER ARGUMENT...
publish() {
  MSBUILDDISABLENODEREUSE=1 dotnet publish "$project" -c Release --self-contained --output "$work/$1" -v q -nologo \
    --artifacts-path "$work/build-$1" "${without_analyzers[@]}" -p:UseSharedCompilation=false "${@:2}"
}

# check_compilers FOLDER QEMU...: without call counting and on-stack replacement, .NET keeps the first code that it has for a method.
check_compilers() {
  local run=("${@:2}" -plugin "$work/trace.so" "$work/$1/Custodian.Evidence" branches)
  local first_code=(DOTNET_TC_CallCounting=0 DOTNET_TC_OnStackReplacement=0) compiled_now=DOTNET_ReadyToRunExcludeList=Custodian.Cryptography
  echo "$1, compiled ahead"
  env "${first_code[@]}" "${run[@]}"
  echo "$1, compiled quickly at the first call"
  env "${first_code[@]}" "$compiled_now" "${run[@]}"
  echo "$1, optimised at run time"
  env DOTNET_TieredCompilation=0 "$compiled_now" "${run[@]}"
}

clang -O2 -shared -fPIC -o "$work/trace.so" "$project/Branches/trace.c"

publish x86-64 --runtime linux-x64
check_compilers x86-64 qemu-x86_64 -cpu max

# The proof in the same program uses reflection, but does not run here.
publish native --runtime linux-x64 -p:PublishAot=true -p:SuppressTrimAnalysisWarnings=true -p:SuppressAotAnalysisWarnings=true
echo "x86-64, as a native program"
qemu-x86_64 -cpu max -plugin "$work/trace.so" "$work/native/Custodian.Evidence" branches

publish arm64 --runtime linux-arm64
make_arm64_root "$work/arm64-root"
check_compilers arm64 qemu-aarch64 -cpu neoverse-n1 -L "$work/arm64-root"
echo "no path and no address depends on the secret"
