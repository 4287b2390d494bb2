# Sourced after deploy/lib/prerequisites.sh: installs SeaweedFS, and runs it on loopback as an S3 server, for trials and tests.
# A server's folder has the files endpoint, access-key-id and secret-key. The bucket custodian exists. The file tls-endpoint has the same
# server's address with TLS, which ca.pem verifies.
# shellcheck shell=bash

# shellcheck source=loopback.sh
. "$(dirname "${BASH_SOURCE[0]}")/loopback.sh"

# Debian has no SeaweedFS, so it comes from conda-forge.
install_s3() {
  command -v curl >/dev/null || need_packages curl
  need_conda_program weed seaweedfs "$artifacts/seaweedfs" https://github.com/seaweedfs/seaweedfs/releases
}

# Makes a server in an empty folder.
make_s3() {
  local folder=$1
  chmod 700 "$folder"
  mkdir "$folder/data"
  make_loopback_certificate "$folder"
  printf '%s' "$(openssl rand -hex 10)" >"$folder/access-key-id"
  (umask 077 && printf '%s' "$(openssl rand -hex 20)" >"$folder/secret-key")
  cat >"$folder/identities.json" <<JSON
{ "identities": [ {
  "name": "custodian",
  "credentials": [ { "accessKey": "$(cat "$folder/access-key-id")", "secretKey": "$(cat "$folder/secret-key")" } ],
  "actions": ["Admin", "Read", "Write", "List"]
} ] }
JSON
}

# Sends a signed request to the server of a folder. Further arguments are for curl.
s3_request() {
  local folder=$1 path=$2
  curl --disable --silent --fail --noproxy '*' --max-time 60 --aws-sigv4 aws:amz:us-east-1:s3 --header 'x-amz-content-sha256: UNSIGNED-PAYLOAD' \
    --config <(echo "user = $(cat "$folder/access-key-id"):$(cat "$folder/secret-key")") "${@:3}" "$(cat "$folder/endpoint")/$path"
}

# The server answers before it can store anything. So it counts as ready when it has stored an object.
is_s3_ready() {
  s3_request "$1" custodian --head || s3_request "$1" custodian --request PUT || return 1
  s3_request "$1" custodian/ready --request PUT --header 'Content-Type: text/plain' --data ready && s3_request "$1" custodian/ready --request DELETE
} >/dev/null

# Starts the server of a folder, and waits until it stores objects. A server that has run before keeps its ports.
start_s3() {
  local folder=$1 port
  [ -s "$folder/port" ] || printf '%s' "$(free_ports)" >"$folder/port"
  port=$(cat "$folder/port")
  printf 'http://127.0.0.1:%d' "$port" >"$folder/endpoint"
  printf 'https://localhost:%d' $((port + 1)) >"$folder/tls-endpoint"
  # SeaweedFS would take settings and credentials from the home folder and from variables.
  env --chdir="$folder" --ignore-environment HOME="$folder" TMPDIR="$folder" WEED_MASTER_VOLUME_GROWTH_COPY_1=1 \
    "$(command -v weed)" -logtostderr server -dir=data -ip=127.0.0.1 -ip.bind=127.0.0.1 -master.telemetry=false \
    -master.peers=none -master.volumeSizeLimitMB=1024 -volume.max=100 -volume.minFreeSpace=0 -volume.preStopSeconds=0 \
    -s3 -s3.config=identities.json -s3.iam=false -s3.cert.file=tls.pem -s3.key.file=tls.key -s3.port.iceberg=0 \
    -s3.port="$port" -s3.port.https=$((port + 1)) -s3.port.grpc=$((port + 2)) -s3.localSocket=s3.sock \
    -master.port=$((port + 3)) -master.port.grpc=$((port + 4)) -volume.port=$((port + 5)) -volume.port.grpc=$((port + 6)) \
    -filer.port=$((port + 7)) -filer.port.grpc=$((port + 8)) -filer.localSocket=filer.sock </dev/null >>"$folder/log" 2>&1 &
  echo $! >"$folder/pid"
  await_server "$folder" SeaweedFS is_s3_ready "$folder"
}

# With SIGTERM, the server would take many seconds. It leaves sockets in /tmp, and has no setting for that folder.
stop_s3() {
  local port
  stop_server "$1" KILL
  port=$(cat "$1/port" 2>/dev/null) || return 0
  rm -f /tmp/seaweedfs-{s3-grpc-$((port + 2)),master-grpc-$((port + 4)),volume-grpc-$((port + 6)),filer-grpc-$((port + 8))}.sock
}
