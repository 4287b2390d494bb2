#!/usr/bin/env bash
# Runs one PostgreSQL or S3 server for tests. Run with --help for details.
set -euo pipefail

usage() {
  cat <<'TXT'
tests/server.sh postgres FOLDER [SETTING...]               a primary
tests/server.sh standby  FOLDER PRIMARY NAME [SETTING...]  a standby of the running server in the folder PRIMARY
tests/server.sh s3       FOLDER                            SeaweedFS

Installs the server if it is missing, and starts it on loopback. Prints "ready", and runs until the server ends. SIGTERM ends both.
If FOLDER is empty, the server is made there. Else it starts again, with its data and its port. FOLDER/pid has its process id.

  FOLDER    an absolute path. Root runs PostgreSQL as the user nobody, who must be able to reach it
  SETTING   a line for the postgresql.conf of a new server
TXT
}

root=$(dirname "$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)")
# shellcheck source=../deploy/lib/prerequisites.sh
. "$root/deploy/lib/prerequisites.sh"
# shellcheck source=../deploy/lib/postgres.sh
. "$root/deploy/lib/postgres.sh"
# shellcheck source=../deploy/lib/s3.sh
. "$root/deploy/lib/s3.sh"

kind=${1:-} folder=${2:-}
case "$kind $folder" in
  "postgres /"* | "s3 /"*) server=$kind ;;
  "standby /"*) server=postgres; [ $# -ge 4 ] || { usage >&2; exit 2; } ;;
  "--help " | "-h ") usage; exit 0 ;;
  *) usage >&2; exit 2 ;;
esac

"install_$server" >&2
mkdir -p "$folder"
[ -d "$folder/data" ] || "make_$kind" "${@:2}"
trap '"stop_$server" "$folder"' EXIT
trap 'exit 129' HUP
trap 'exit 130' INT
trap 'exit 143' TERM
"start_$server" "$folder"
echo ready
wait "$(cat "$folder/pid")" 2>/dev/null
