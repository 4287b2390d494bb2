# Sourced by tests/run.sh and others, after deploy/lib/prerequisites.sh: installs the programs that the tests need. It does so before the
# build, so that no test waits for a registry, and the build sees the same machine on every run.
# shellcheck shell=bash

tests=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
# shellcheck source=../../deploy/lib/balancer.sh
. "$tests/../deploy/lib/balancer.sh"
# shellcheck source=../../deploy/lib/postgres.sh
. "$tests/../deploy/lib/postgres.sh"
# shellcheck source=../../deploy/lib/s3.sh
. "$tests/../deploy/lib/s3.sh"

# The Debian packages of every run, and the further ones of --all. Each is "command:package" or "/file:package". A test finds no other
# command or file, except those that every Debian has: see make_toolbox.
short_packages=(
  softhsm2-util:softhsm2 chromium:chromium /usr/bin/python3:python3
  cc:gcc as:binutils ld:binutils /usr/include/dlfcn.h:libc6-dev
  /usr/lib/x86_64-linux-gnu/libsoftokn3.so:libnss3 /usr/lib/x86_64-linux-gnu/faketime/libfaketimeMT.so.1:libfaketime
  /usr/lib/python3/dist-packages/aiosmtpd:python3-aiosmtpd
  swtpm:swtpm /usr/lib/x86_64-linux-gnu/libtss2-esys.so.0:libtss2-esys-3.0.2-0
  /usr/lib/x86_64-linux-gnu/libtss2-tctildr.so.0:libtss2-tctildr0
  /usr/lib/x86_64-linux-gnu/libtss2-tcti-swtpm.so.0:libtss2-tcti-swtpm0 tpm2:tpm2-tools
)
further_packages=(
  argon2:argon2 sslscan:sslscan gcore:gdb zbarimg:zbar-tools curl:curl /usr/bin/black:black /usr/bin/flake8:flake8
  /usr/bin/shellcheck:shellcheck /usr/bin/shfmt:shfmt strace:strace /usr/sbin/mkfs.ext4:e2fsprogs chromedriver:chromium-driver
  /usr/lib/python3/dist-packages/grpc:python3-grpcio /usr/lib/python3/dist-packages/cryptography:python3-cryptography
  /usr/lib/python3/dist-packages/argon2:python3-argon2
  /usr/bin/go:golang-go /usr/share/gocode/src/golang.org/x/mod/sumdb/tlog:golang-golang-x-mod-dev
  /usr/lib/x86_64-linux-gnu/libevent-2.1.so.7:libevent-2.1-7 /usr/lib/x86_64-linux-gnu/libcares.so.2:libc-ares2
)

# The files of servers that --all needs. Installing their packages would start a server, so other functions put them on the PATH.
server_files=(nginx ngx_stream_module.so promtool pgbouncer weed pg_basebackup moto_server)

# Unpacks these programs into a folder, which joins the PATH.
unpack_servers() {
  unpack_nginx
  # The tests look only on the PATH. Debian's own servers and nginx's module are in these folders.
  PATH="$PATH:/usr/sbin:/usr/lib/nginx/modules"
  command -v promtool >/dev/null || TMPDIR="$artifacts/tools" take_file prometheus /usr/bin/promtool
  command -v pgbouncer >/dev/null || TMPDIR="$artifacts/tools" take_file pgbouncer /usr/sbin/pgbouncer
  rm -f "$artifacts/tools"/*.deb
}

# Installing Glewlwyd would start a server. So it is unpacked into a folder, together with the scripts and fonts of its pages.
unpack_glewlwyd() {
  local folder=$1 package packages=(glewlwyd glewlwyd-common libjs-jquery libjs-bootstrap4 libjs-popper.js fonts-fork-awesome)
  mkdir -p "$folder"
  (cd "$folder" && { apt-get download "${packages[@]}" || { apt-get update && apt-get download "${packages[@]}"; }; }) >/dev/null 2>&1 || {
    echo "could not download ${packages[*]}" >&2
    exit 1
  }
  for package in "$folder"/*.deb; do dpkg-deb --extract "$package" "$folder"; done
  cp --remove-destination "$folder/usr/share/glewlwyd/templates/config.json" "$folder/usr/share/glewlwyd/webapp/config.json"
  # It follows no link out of the folder of its pages.
  cp --recursive --dereference --no-target-directory "$folder/usr/share/glewlwyd/webapp" "$folder/pages"
  dpkg-deb --field "$folder"/glewlwyd_*.deb Depends | grep -oE '\blib[a-z0-9.-]+' >"$folder/libraries"
  rm -f "$folder"/*.deb
}

# Only tests/long.sh logs in at Glewlwyd.
install_glewlwyd() {
  local folder="$artifacts/glewlwyd" package missing
  [ -s "$folder/libraries" ] || unpack_glewlwyd "$folder"
  mapfile -t missing < <(lacking chromium:chromium sqlite3:sqlite3)
  while read -r package; do
    [[ $(dpkg -s "$package" 2>/dev/null) == *'ok installed'* ]] || missing+=("$package")
  done <"$folder/libraries"
  need_packages "${missing[@]}"
  install_npm_packages "$tests/providers/glewlwyd"
}

# Only tests/long.sh runs the app in Firefox and WebKit. Debian has no geckodriver, so that comes from conda-forge.
install_other_browsers() {
  local missing
  mapfile -t missing < <(lacking firefox-esr:firefox-esr WebKitWebDriver:webkit2gtk-driver xvfb-run:xvfb xauth:xauth \
    /usr/lib/python3/dist-packages/gi:python3-gi /usr/lib/x86_64-linux-gnu/girepository-1.0/WebKit2-4.1.typelib:gir1.2-webkit2-4.1)
  need_packages "${missing[@]}"
  need_conda_program geckodriver geckodriver "$artifacts/geckodriver" https://github.com/mozilla/geckodriver/releases
}

# Only the stage web-orca listens to a screen reader.
install_orca() {
  local missing
  mapfile -t missing < <(lacking orca:orca Xvfb:xvfb xdotool:xdotool dbus-daemon:dbus-daemon pgrep:procps \
    /usr/libexec/at-spi-bus-launcher:at-spi2-core)
  need_packages "${missing[@]}"
}

# moto emulates AWS KMS. Its folder has a Python of its own, which must not join the PATH. So the PATH gets only a link to the server.
install_moto() {
  local server=moto_server
  # Only a machine without micromamba uses a moto that is on its PATH, because that can be of any version.
  ! command -v micromamba >/dev/null || server="$artifacts/moto/bin/moto_server"
  server=$(need_conda_program "$server" moto "$artifacts/moto" https://github.com/getmoto/moto >&2 && type -P "$server") || exit 1
  mkdir -p "$artifacts/moto-server"
  [ "$server" -ef "$artifacts/moto-server/moto_server" ] || ln --symbolic --force "$server" "$artifacts/moto-server"
  export PATH="$artifacts/moto-server:$PATH"
}

# The folders of the servers that all tests share, each with the id of the tests/server.sh that runs it.
declare -A shared_servers=()

# Installs a server, postgres or s3, and lets it start in the background. Tests find its folder in TESTS_POSTGRES or TESTS_S3. Further
# arguments are for tests/server.sh.
start_shared_server() {
  local kind=$1 folder=$2
  "install_$kind"
  "$tests/server.sh" "$@" >"$folder.out" 2>&1 &
  shared_servers[$folder]=$!
  export "TESTS_${kind^^}=$folder"
}

await_shared_servers() {
  local folder
  for folder in "${!shared_servers[@]}"; do
    until grep -qsx ready "$folder.out"; do
      kill -0 "${shared_servers[$folder]}" 2>/dev/null || { cat "$folder.out" >&2; exit 1; }
      sleep 0.1
    done
  done
}

stop_shared_servers() {
  local pid
  for pid in "${shared_servers[@]}"; do
    ! grep -qx "$pid" <<<"$(jobs -pr)" || kill "$pid" 2>/dev/null || true
    wait "$pid" 2>/dev/null || true
  done
}

# install_tools EFFORT: with short, installs only what tests/run.sh needs without --all. A user who is not root gets one command that
# installs the missing Debian packages.
install_tools() {
  local packages=("${short_packages[@]}") missing
  [ "$1" = short ] || packages+=("${further_packages[@]}")
  need_node
  mapfile -t missing < <(lacking "${packages[@]}")
  install_prerequisites "${missing[@]}"
  [ "$1" = short ] || unpack_servers
  [ "$1" = short ] || install_moto
  install_npm_packages "$tests/providers/oidc-provider"
  install_npm_packages "$tests/providers/webhook-receiver"
  install_npm_packages "$(dirname "$tests")/client-sdk/web"
}

# make_toolbox FOLDER PAIR...: makes a folder for the PATH. It has links to the commands of these pairs, and to those that every Debian
# has. With it as the whole PATH, a machine that has had everything for years behaves as a new one.
make_toolbox() {
  local folder=$1 name found
  shift
  mkdir "$folder"
  dpkg-query --show --showformat '${db:Status-Status} ${Priority} ${binary:Package}\n' | sed -n 's/^installed required //p' |
    xargs dpkg-query --listfiles | grep -E '^(/usr)?/s?bin/[^/]+$' | xargs ln --symbolic --force --target-directory "$folder"
  for name in awk dotnet node npm openssl "${@%%:*}"; do
    found=$(type -P "$name" || true)
    [ -z "$found" ] || ln --symbolic --force --target-directory "$folder" "$found"
  done
}

# files_of PAIR...: prints the files of these pairs, as tests/lib/Custodian.Testing/Installed.cs reads them from TESTS_FILES.
files_of() { printf '%s\n' "${@%%:*}" | grep '^/' | paste --serial --delimiters :; }
