# Sourced after deploy/lib/prerequisites.sh: installs Debian's PostgreSQL, and runs servers on loopback, for trials and tests.
# A server's folder has the files port, ca.pem and password, and the Unix socket. The role custodian owns the database custodian. Over TCP,
# it needs TLS and the password. Over the socket, no role needs a password.
# shellcheck shell=bash

# shellcheck source=loopback.sh
. "$(dirname "${BASH_SOURCE[0]}")/loopback.sh"

# Prints the folder with the programs of the newest PostgreSQL, installed or unpacked.
postgres_programs() {
  local server newest=
  for server in {"$artifacts/postgresql",}/usr/lib/postgresql/*/bin/postgres; do [ ! -x "$server" ] || newest=${server%/*}; done
  echo "$newest"
}

# Prints the version of PostgreSQL that this release of Debian has.
debian_postgres_version() {
  apt-cache show postgresql >/dev/null 2>&1 || apt-get update >/dev/null 2>&1 || true
  apt-cache depends postgresql 2>/dev/null | sed -n 's/.*Depends: postgresql-\([0-9]*\)$/\1/p' | grep -m 1 . || echo 15
}

# The package would make a cluster and start it at every boot. A setting forbids that while the package is installed.
install_postgres_package() {
  local setting=/etc/postgresql-common/createcluster.d/custodian.conf status=0
  mkdir -p "${setting%/*}"
  echo 'create_main_cluster = false' >"$setting"
  (need_packages "postgresql-$1") || status=$?
  rm "$setting"
  [ "$status" -eq 0 ] || exit "$status"
}

# A user who cannot install the packages gets their programs in artifacts/.
unpack_postgres_packages() {
  local folder="$artifacts/postgresql" packages=("postgresql-$1" "postgresql-client-$1") package needed= missing=()
  rm -rf "$folder.new"
  mkdir -p "$folder.new"
  (cd "$folder.new" && apt-get download "${packages[@]}") >/dev/null 2>&1 || {
    echo "could not download ${packages[*]}; run sudo apt-get update, and start again" >&2
    exit 1
  }
  for package in "$folder.new"/*.deb; do
    dpkg-deb --extract "$package" "$folder.new"
    needed+=" $(dpkg-deb --field "$package" Depends)"
  done
  # LLVM and XSLT serve only features that Custodian does not use.
  for package in $(grep -oP ' \Klib(?!llvm|xslt)[a-z0-9.+-]+' <<<"$needed" | sort -u); do
    [[ $(dpkg -s "$package" 2>/dev/null) == *'ok installed'* ]] || missing+=("$package")
  done
  need_packages "${missing[@]}"
  rm "$folder.new"/*.deb
  mv --no-target-directory "$folder.new" "$folder"
}

# Installs PostgreSQL if it is missing, and puts its programs first on the PATH.
install_postgres() {
  if [ "$(id -u)" -eq 0 ]; then
    [[ $(postgres_programs) == /usr/lib/* ]] || install_postgres_package "$(debian_postgres_version)"
  else
    [ -n "$(postgres_programs)" ] || unpack_postgres_packages "$(debian_postgres_version)"
  fi
  PATH="$(postgres_programs):$PATH"
}

# PostgreSQL refuses to run as root. So root runs it as the user nobody, who must be able to reach the server's folder.
as_postgres=(env --chdir=/ --ignore-environment LC_ALL=C)
[ "$(id -u)" -ne 0 ] || as_postgres=(setpriv --reuid=nobody --regid=nogroup --clear-groups "${as_postgres[@]}")

hand_to_postgres() {
  chmod 700 "$1"
  [ "$(id -u)" -ne 0 ] || chown -R nobody:nogroup "$1"
  "${as_postgres[@]}" /usr/bin/test -w "$1" || {
    echo "PostgreSQL runs as the user nobody, who cannot reach $1; set TMPDIR to a folder such as /tmp" >&2
    exit 1
  }
}

# Makes a primary in an empty folder. Further arguments are lines for postgresql.conf.
make_postgres() {
  local folder=$1 programs
  programs=$(postgres_programs)
  make_loopback_certificate "$folder"
  (umask 077 && printf '%s' "$(openssl rand -hex 16)" >"$folder/password")
  hand_to_postgres "$folder"
  "${as_postgres[@]}" "$programs/initdb" --pgdata "$folder/data" --username postgres --auth trust --encoding UTF8 --no-sync >/dev/null
  printf '%s\n' "CREATE ROLE custodian LOGIN PASSWORD '$(cat "$folder/password")'" 'CREATE DATABASE custodian OWNER custodian' |
    "${as_postgres[@]}" "$programs/postgres" --single -F -D "$folder/data" -c exit_on_error=on -c log_checkpoints=off postgres >/dev/null
  printf '%s\n' 'local all all trust' 'local replication all trust' 'hostssl all all 127.0.0.1/32 scram-sha-256' >"$folder/data/pg_hba.conf"
  printf '%s\n' "listen_addresses = '127.0.0.1'" 'ssl = on' "ssl_cert_file = '../tls.pem'" "ssl_key_file = '../tls.key'" \
    'dynamic_shared_memory_type = mmap' "${@:2}" >>"$folder/data/postgresql.conf"
}

# Makes a standby of a running primary in an empty folder. The primary knows it by this name. Further arguments are lines for
# postgresql.conf.
make_standby() {
  local folder=$1 primary=$2 name=$3
  cp "$primary"/{ca.pem,tls.pem,tls.key,password} "$folder"
  hand_to_postgres "$folder"
  "${as_postgres[@]}" "$(postgres_programs)/pg_basebackup" --pgdata "$folder/data" --write-recovery-conf --checkpoint fast --no-sync \
    --dbname "host=$primary port=$(cat "$primary/port") user=postgres application_name=$name"
  printf '%s\n' "${@:4}" >>"$folder/data/postgresql.conf"
}

is_postgres_ready() { [[ $(paste -s "$1/data/postmaster.pid" 2>/dev/null) =~ ^$(cat "$1/pid")$'\t'.*(ready|standby) ]]; }

# Starts the server of a folder, and waits until it takes connections. A server that has run before keeps its port.
start_postgres() {
  local folder=$1
  [ -s "$folder/port" ] || printf '%s' "$(free_ports)" >"$folder/port"
  "${as_postgres[@]}" "$(postgres_programs)/postgres" -D "$folder/data" -k "$folder" -p "$(cat "$folder/port")" </dev/null >>"$folder/log" 2>&1 &
  echo $! >"$folder/pid"
  await_server "$folder" PostgreSQL is_postgres_ready "$folder"
}

# With SIGTERM, the server would wait for its clients.
stop_postgres() { stop_server "$1" QUIT; }
