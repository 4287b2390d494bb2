# Sourced by deploy/quickstart.sh, tests/run.sh and others: installs missing packages, or says how to install them.
# shellcheck shell=bash

# Installs these Debian packages. Without root, prints the command that installs them. If they are not installed, ends the script.
need_packages() {
  [ $# -gt 0 ] || return 0
  local missing
  mapfile -t missing < <(printf '%s\n' "$@" | sort -u)
  if [ "$(id -u)" -ne 0 ]; then
    echo "missing Debian packages: ${missing[*]}; run this and start again:" >&2
    echo "  sudo apt-get update && sudo apt-get install -y --no-install-recommends ${missing[*]}" >&2
    exit 1
  fi
  echo "installing Debian packages: ${missing[*]}"
  local log
  log=$(mktemp)
  if ! { apt-get update && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends "${missing[@]}"; } >"$log" 2>&1; then
    tail -n 20 "$log" >&2
    rm -f "$log"
    echo "could not install: ${missing[*]}" >&2
    exit 1
  fi
  rm -f "$log"
}

# Prints the name of the ICU package, which has another number in each Debian release.
icu_package() {
  local found
  found=$(apt-cache pkgnames libicu 2>/dev/null | grep -E '^libicu[0-9]+$' | sort -V | tail -n 1)
  if [ -z "$found" ] && [ "$(id -u)" -eq 0 ]; then
    apt-get update >/dev/null 2>&1 || true
    found=$(apt-cache pkgnames libicu 2>/dev/null | grep -E '^libicu[0-9]+$' | sort -V | tail -n 1)
  fi
  echo "${found:-libicu-dev}"
}

build_property() { sed -n "s#.*<$1>\(.*\)</$1>.*#\1#p" "$(dirname "${BASH_SOURCE[0]}")/../../Directory.Build.props"; }

product_version() { build_property Version; }

framework=$(build_property TargetFramework)
# The folder of a project's built files, within the project's folder.
binaries=bin/Release/$framework

need_sdk() {
  if ! command -v dotnet >/dev/null 2>&1 || ! dotnet --list-sdks | grep -q "^${framework#net}\."; then
    echo "the .NET ${framework#net} SDK is missing; install it first, it is not in Debian" >&2
    exit 1
  fi
  # A built program does not look for .NET on the PATH. Without this, it misses an SDK in a folder such as ~/.dotnet.
  DOTNET_ROOT=${DOTNET_ROOT:-$(dotnet --list-sdks | sed -n '$s#.*\[\(.*\)/sdk\]$#\1#p')}
  export DOTNET_ROOT
}

need_node() {
  local oldest=26 found
  # Node.js from nodejs.org needs this library, which a minimal Debian lacks.
  ! command -v node >/dev/null || node --version >/dev/null 2>&1 || need_packages libatomic1 >&2
  found=$(node --version 2>/dev/null) || found=none
  [[ $found =~ ^v([0-9]+) ]] && [ "${BASH_REMATCH[1]}" -ge $oldest ] && command -v npm >/dev/null && return
  echo "Node.js $oldest or later with npm is missing (found: $found); install it from https://nodejs.org, because Debian's is too old" >&2
  exit 1
}

# Installs the software that nodes and tests need: SoftHSM, ICU (the Unicode library behind NFKC) and openssl. NuGet needs the root
# certificates. The .NET SDK must be there.
install_prerequisites() {
  need_sdk
  local missing=()
  [ -e /usr/lib/softhsm/libsofthsm2.so ] || missing+=(softhsm2)
  [[ $(PATH="$PATH:/sbin" ldconfig -p 2>/dev/null) == *libicuuc.so* ]] || missing+=("$(icu_package)")
  command -v openssl >/dev/null 2>&1 || missing+=(openssl)
  [ -e /etc/ssl/certs/ca-certificates.crt ] || missing+=(ca-certificates)
  need_packages "${missing[@]}" "$@"
}

# Takes pairs "command:package" and "/file:package". Prints the packages whose command or file is missing.
lacking() {
  local pair
  for pair in "$@"; do
    case "${pair%%:*}" in
      /*) [ -e "${pair%%:*}" ] || echo "${pair#*:}" ;;
      *) command -v "${pair%%:*}" >/dev/null 2>&1 || echo "${pair#*:}" ;;
    esac
  done
}

# Puts a file of a Debian package into TMPDIR, if installing the package would start a server.
take_file() {
  local package=$1 file=$2 depth=${2//[!\/]/}
  (
    cd "$TMPDIR" && { apt-get download "$package" || { apt-get update && apt-get download "$package"; }; } &&
      dpkg-deb --fsys-tarfile "$package"_*.deb | tar -x --strip-components=${#depth} ".$file"
  ) >/dev/null 2>&1 || echo "$(basename "$file") is missing, so some parts are skipped" >&2
}

# Puts a program that Debian lacks on the PATH. If it is missing, installs this package of conda-forge into the folder. Without micromamba,
# says where the program's makers offer it, and ends the script.
need_conda_program() {
  local program=$1 package=$2 folder=$3 releases=$4 log
  export PATH="$PATH:$folder/bin"
  ! command -v "$program" >/dev/null || return 0
  command -v micromamba >/dev/null || {
    echo "the program $program is missing, and Debian does not have it. Put it on the PATH ($releases)," >&2
    echo "or install micromamba, which then gets $package from conda-forge; and start again" >&2
    exit 1
  }
  echo "installing from conda-forge: $package"
  log=$(micromamba create --yes --prefix "$folder" --override-channels --channel conda-forge "$package" 2>&1) || {
    echo "$log" | tail -n 20 >&2
    echo "could not install $package from conda-forge" >&2
    exit 1
  }
}

# Installs the npm packages of a folder exactly as its lock file says, unless they were installed from this very file.
install_npm_packages() {
  local folder=$1 log
  need_node
  ! cmp -s "$folder/package-lock.json" "$folder/node_modules/.installed" || return 0
  log=$(cd "$folder" && npm ci --ignore-scripts --no-audit --no-fund --prefer-offline 2>&1) || {
    echo "$log" | tail -n 20 >&2
    echo "could not install the npm packages of $folder" >&2
    exit 1
  }
  cp "$folder/package-lock.json" "$folder/node_modules/.installed"
}

# Without analyzers, a build is much faster. These are the switches with which Visual Studio leaves them out. They let the next build with
# analyzers compile again, so it misses no warning.
without_analyzers=(-p:OptimizeImplicitlyTriggeredBuild=true -p:IsImplicitlyTriggeredBuild=true)
with_analyzers=(-p:IsImplicitlyTriggeredBuild=false)

# pack_for_nuget FOLDER NATIVE_PROGRAM: makes the packages for .NET. The tool gets this program of deploy/native.sh.
pack_for_nuget() {
  local build status=0
  build=$(mktemp -d)
  MSBUILDDISABLENODEREUSE=1 dotnet pack "$(dirname "${BASH_SOURCE[0]}")/../../client-sdk/packages.slnf" -c Release -o "$1" \
    -p:NativeProgram="$(realpath "$2")" --artifacts-path "$build" "${without_analyzers[@]}" -p:UseSharedCompilation=false -v q -nologo >&2 ||
    status=$?
  rm -rf "$build"
  return "$status"
}

# Builds without leaving a compiler or build server behind.
quiet_build() {
  local log status=0
  log=$(mktemp)
  # With TieredPGO, .NET counts the calls of the compiler's methods, which takes a third of the processor time of a build.
  MSBUILDDISABLENODEREUSE=1 DOTNET_TieredPGO=0 dotnet build "${without_analyzers[@]}" "$@" -c Release -v q -nologo >"$log" 2>&1 || status=$?
  # One compiler server for all projects saves a third of the time. It would keep running for ten minutes, so stop it.
  dotnet build-server shutdown --vbcscompiler >/dev/null 2>&1 || true
  if [ "$status" -ne 0 ]; then
    grep -E 'error|warning' "$log" | sort -u | head -n 40 >&2 || tail -n 40 "$log" >&2
    rm -f "$log"
    echo "the build failed" >&2
    exit 1
  fi
  rm -f "$log"
}
