# Sourced by postgres.sh, s3.sh and balancer.sh: what a server of another maker needs to run on this machine.
# Each such server has a folder. Its process id is in the file pid there, and its output in the file log.
# shellcheck shell=bash

artifacts="$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)/artifacts"

# Prints the first of ten ports in a row that nobody uses. They lie below the ports that the system gives to outgoing connections.
free_ports() {
  local first used
  used=$(cat /proc/net/tcp /proc/net/tcp6 2>/dev/null || true)
  while :; do
    first=$((10000 + SRANDOM % 1000 * 10))
    grep -qF -f <(printf ':%04X \n' $(seq "$first" $((first + 9)))) <<<"$used" || break
  done
  echo "$first"
}

# Makes ca.pem in a folder, and tls.pem with tls.key for localhost and 127.0.0.1.
make_loopback_certificate() {
  local folder=$1 new=(openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 90)
  "${new[@]}" -subj "/CN=authority of $(basename "$folder")" -keyout "$folder/ca.key" -out "$folder/ca.pem" 2>/dev/null
  "${new[@]}" -subj /CN=localhost -CA "$folder/ca.pem" -CAkey "$folder/ca.key" -addext basicConstraints=CA:FALSE \
    -addext subjectAltName=DNS:localhost,IP:127.0.0.1 -keyout "$folder/tls.key" -out "$folder/tls.pem" 2>/dev/null
}

# Waits until the command succeeds. If the server of the folder ends before, or five minutes pass, prints its log and ends the script.
await_server() {
  local folder=$1 name=$2 deadline=$((SECONDS + 300))
  shift 2
  until "$@"; do
    if ! kill -0 "$(cat "$folder/pid")" 2>/dev/null || [ "$SECONDS" -ge "$deadline" ]; then
      tail -n 20 "$folder/log" >&2
      echo "$name did not start" >&2
      exit 1
    fi
    sleep 0.1
  done
}

# Ends the server of a folder with this signal, if this shell has started it and it still runs.
stop_server() {
  local folder=$1 signal=$2 pid
  pid=$(cat "$folder/pid" 2>/dev/null) || return 0
  grep -qx "$pid" <<<"$(jobs -p)" || return 0
  kill "-$signal" "$pid" 2>/dev/null || true
  kill -CONT "$pid" 2>/dev/null || true
  wait "$pid" 2>/dev/null || true
}
