# Sourced by deploy/quickstart.sh and deploy/vault.sh after custodians.sh: runs one node or vault as two replicas behind a balancer.
# shellcheck shell=bash disable=SC2154

# shellcheck source=balancer.sh
. "$here/lib/balancer.sh"
# shellcheck source=postgres.sh
. "$here/lib/postgres.sh"
# shellcheck source=s3.sh
. "$here/lib/s3.sh"

install_for_replicas() {
  install_postgres
  unpack_nginx
  [ -e "$stream_module" ] || fail "could not download nginx and its stream module"
}

# Replicas give up their leases when they stop, so the database ends after them.
stop_storage() {
  stop_server "$work/balancer" TERM
  stop_s3 "$work/s3"
  stop_postgres "$work/postgres"
}

start_database() {
  mkdir "$work/postgres"
  # Root runs PostgreSQL as the user nobody, who must reach its folder.
  [ "$(id -u)" -ne 0 ] || { chgrp nogroup "$work" && chmod 710 "$work"; }
  make_postgres "$work/postgres"
  start_postgres "$work/postgres"
}

# Prints the settings of the database. An argument has further ones.
database_settings() {
  cat <<JSON
  "database": { "postgres": {
    "hosts": ["localhost:$(cat "$work/postgres/port")"], "ca_file": "../postgres/ca.pem",
    "database": "custodian", "user": "custodian", "password_file": "../postgres/password"${1:+, $1}
  } },
JSON
}

start_bucket() {
  mkdir "$work/s3"
  make_s3 "$work/s3"
  start_s3 "$work/s3"
}

bucket_settings() {
  cat <<JSON
  "contents": { "s3": {
    "endpoint": "$(cat "$work/s3/tls-endpoint")", "ca_file": "../s3/ca.pem", "region": "us-east-1", "bucket": "custodian",
    "access_key_id": "$(cat "$work/s3/access-key-id")", "secret_key_file": "../s3/secret-key"
  } },
JSON
}

# Adds a second replica to the server that runs from this folder, and puts a balancer in front of both. The further arguments are the
# command that serves. The balancer uses the first replica while that lives, so the second must get everything from the database.
add_replica() {
  local name=$1 dir="$work/$1/second"
  mkdir -p "$dir" "$work/balancer"
  "${@:2}" --override "data=$dir/data" --ready-file "$dir/address" >>"$dir/serve.log" 2>&1 &
  pids+=($!)
  await_address "$name/second" "${pids[-1]}"
  start_balancer "$work/balancer" "$(cat "$work/$name/address")" "$(cat "$dir/address")"
}

# Only the leader signs the log. The second replica becomes it when the lease of the killed one has ended, which takes 10 s.
await_leader() {
  for _ in $(seq 600); do
    ! grep -q 'this replica, [^"]*, leads' "$work/$1/second/serve.log" || return 0
    sleep 0.1
  done
  fail "after 60 s, the second replica does not lead"
}

# Prints the ids of the servers that replicas need.
storage_pids() { cat "$work"/{balancer,s3,postgres}/pid 2>/dev/null | paste -sd ' '; }

# Copies all that the database and the bucket have into a folder. Both servers may compress their files, so a search needs these copies.
export_storage() {
  local folder=$1 key
  mkdir -p "$folder/bucket"
  PGOPTIONS='-c bytea_output=escape' pg_dump --host "$work/postgres" --port "$(cat "$work/postgres/port")" --username custodian \
    --file "$folder/database.sql" custodian
  for key in $(s3_request "$work/s3" 'custodian?list-type=2' | grep -oP '<Key>\K[^<]+'); do
    s3_request "$work/s3" "custodian/$key" --output "$folder/bucket/${key//\//-}"
  done
  [ -n "$(find "$folder/bucket" -size +2M)" ] || fail "the bucket has no large content"
}
