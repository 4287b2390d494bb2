# Sourced by deploy/quickstart.sh, deploy/vault.sh and deploy/demo.sh: prints numbered steps, and runs custodians on this machine. The
# calling script must set program, which is its own name, and total_steps.
# shellcheck shell=bash disable=SC2154

fail() { echo "$program: $*" >&2; exit 1; }

started=$(date +%s%N)
step_started=$started
step_number=0
step() { step_number=$((step_number + 1)); step_started=$(date +%s%N); printf '[%d/%d] %s\n' "$step_number" "$total_steps" "$*"; }
took() { printf '      %s (%s s)\n' "$*" "$(seconds_since "$step_started")"; }
seconds_since() { awk -v a="$1" -v b="$(date +%s%N)" 'BEGIN { printf "%.2f", (b - a) / 1e9 }'; }

# The servers that the script started. When the script ends, it stops them and removes the folder, unless keep is set and every step
# succeeded.
pids=()
keep=""
# The kind of the nodes' HSM, softhsm or tpm, and the processes of swtpm. They end after the nodes.
hsm=softhsm
tpm_pids=()
passphrase="six words that guard a trial"
# deploy/lib/replicas.sh replaces this.
stop_storage() { :; }
cleanup() {
  status=$?
  trap - EXIT
  trap '' HUP INT TERM
  if [ -n "$keep" ] && [ "$status" -eq 0 ]; then exit 0; fi
  for pid in "${pids[@]}"; do kill -TERM "$pid" 2>/dev/null || true; done
  for pid in "${pids[@]}"; do wait "$pid" 2>/dev/null || true; done
  for pid in "${tpm_pids[@]}"; do kill -TERM "$pid" 2>/dev/null && wait "$pid" 2>/dev/null || true; done
  stop_storage
  rm -rf "$work"
  exit "$status"
}

# Makes the folder $work, and a TMPDIR inside it, because the build leaves empty folders in TMPDIR.
make_work_folder() {
  work=$(mktemp -d "${TMPDIR:-/tmp}/custodian-$program.XXXXXX")
  chmod 700 "$work"
  mkdir "$work/tmp"
  export TMPDIR="$work/tmp"
  trap cleanup EXIT
  trap 'exit 129' HUP
  trap 'exit 130' INT
  trap 'exit 143' TERM
}

custodian="$root/custodian/Custodian.Node/$binaries/custodian"
custodian_vault="$root/custodian/Custodian.Vault/$binaries/custodian-vault"
custody="${CUSTODY_PROGRAM:-$root/client-sdk/programs/Custodian.Cli/$binaries/custody}"
bank="$root/client-sdk/samples/Bank/$binaries/Bank"

build() {
  install_prerequisites
  export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1
  quiet_build "$1"
}

# A certificate authority and an identity provider for everything on this machine.
make_authorities() {
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 90 -subj "/CN=custodian $program" \
    -keyout "$work/ca.key" -out "$work/ca.pem" >/dev/null 2>&1
  issuer="https://login.$program.example"
  "$custody" dev-issuer --dir "$work/issuer" --issuer "$issuer" >/dev/null
}

# Makes tls.key and tls.pem in a folder.
make_certificate() {
  local dir=$1 name=$2
  openssl req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj "/CN=$name" -keyout "$dir/tls.key" -out "$dir/tls.csr" >/dev/null 2>&1
  openssl x509 -req -in "$dir/tls.csr" -CA "$work/ca.pem" -CAkey "$work/ca.key" -CAcreateserial -days 90 \
    -extfile <(printf 'subjectAltName=IP:127.0.0.1,DNS:localhost') -out "$dir/tls.pem" >/dev/null 2>&1
}

regions=(eu-west us-east ap-south sa-east af-south eu-north us-west ap-east me-central ca-west eu-south ap-north us-central mx-central il-central nz-north)
node_name() { echo "node-$1.${regions[$(($1 - 1))]}"; }

install_swtpm() {
  local missing library
  mapfile -t missing < <(lacking swtpm:swtpm)
  for library in esys:esys-3.0.2-0 tctildr:tctildr0 tcti-swtpm:tcti-swtpm0; do
    [[ $(PATH="$PATH:/sbin" ldconfig -p) == *"libtss2-${library%:*}.so.0 "* ]] || missing+=("libtss2-${library#*:}")
  done
  need_packages "${missing[@]}"
}

# Starts a TPM in software, with its state in the folder tpm of this folder. Sets tcti to its name for a node's settings.
start_tpm() {
  local state="$1/tpm" socket="$work/tpm-$((${#tpm_pids[@]} + 1))"
  [ ${#socket} -le 102 ] || fail "the path $socket is too long for a socket; set TMPDIR to a folder with a shorter path"
  mkdir -p "$state"
  swtpm socket --tpm2 --tpmstate "dir=$state" --server "type=unixio,path=$socket" --ctrl "type=unixio,path=$socket.ctrl" \
    --flags not-need-init,startup-clear --pid "file=$state/pid" </dev/null >"$state/log" 2>&1 &
  tpm_pids+=($!)
  tcti="swtpm:path=$socket"
  for _ in $(seq 300); do
    [ ! -s "$state/pid" ] || return 0
    kill -0 "$!" 2>/dev/null || break
    sleep 0.1
  done
  cat "$state/log" >&2
  fail "swtpm did not start"
}

# Sets up a node in the folder of its name. A second argument has further lines for node.json.
make_node() {
  local name=$1 more=${2:+$'\n'$2} dir="$work/$1" device flag
  if [ "$hsm" = tpm ]; then
    start_tpm "$dir"
    device="\"kind\": \"tpm\", \"tcti\": \"$tcti\"" flag=--tpm
  else
    mkdir -p "$dir/tokens"
    printf 'directories.tokendir = %s/tokens\nobjectstore.backend = file\nlog.level = ERROR\n' "$dir" >"$dir/softhsm2.conf"
    (umask 077 && printf '%s' "$(openssl rand -hex 8)" >"$dir/pin")
    device='"module": "/usr/lib/softhsm/libsofthsm2.so", "token": "custodian"' flag=--make-token
  fi
  make_certificate "$dir" "$name"
  cat >"$dir/node.json" <<JSON
{
  "node_id": "$name",
  "sets": ["$program"],
  "listen": "127.0.0.1:0",
  "data": "data",$more
  "tls": { "certificate": "tls.pem", "key": "tls.key" },
  "hsm": { $device, "pin_file": "pin" },
  "issuers": [ { "issuer": "$issuer", "jwks_file": "../issuer/jwks.json" } ]
}
JSON
  SOFTHSM2_CONF="$dir/softhsm2.conf" "$custodian" init "$flag" --config "$dir/node.json" <<<"$passphrase" >"$dir/init.log" 2>&1 ||
    { cat "$dir/init.log" >&2; fail "could not set up $name"; }
  # An operator takes the clone file off the machine. Here the folder clones stands for the safe place.
  [ "$hsm" != tpm ] || { mkdir -p "$work/clones" && mv "$dir"/data/tpm-clone-*.json "$work/clones/$name.json"; }
}

# Sets up a vault in the folder server, and writes the keys of its log to vault-keys.json. An argument has further lines for
# vault.json.
make_vault() {
  local dir="$work/server" more=${1:+$'\n'$1}
  mkdir "$dir"
  make_certificate "$dir" vault
  cat >"$dir/vault.json" <<JSON
{
  "vault_id": "vault.example",
  "listen": "127.0.0.1:0",
  "data": "data",$more
  "tls": { "certificate": "tls.pem", "key": "tls.key" },
  "issuers": [ { "issuer": "$issuer", "jwks_file": "../issuer/jwks.json" } ]
}
JSON
  "$custodian_vault" init --config "$dir/vault.json" >"$dir/init.log" 2>&1 || { cat "$dir/init.log" >&2; fail "could not set up the vault"; }
  "$custodian_vault" log keys --json --config "$dir/vault.json" >"$work/vault-keys.json"
}

# Waits until the server that was started last has written its address.
await_address() {
  local name=$1 pid=$2
  for _ in $(seq 300); do
    [ -s "$work/$name/address" ] && return
    kill -0 "$pid" 2>/dev/null || { cat "$work/$name/serve.log" >&2; fail "$name did not start"; }
    sleep 0.1
  done
  cat "$work/$name/serve.log" >&2
  fail "$name is not ready after 30 s"
}

# Starts node N. Further arguments are for custodian serve.
start_node() {
  local dir
  dir="$work/$(node_name "$1")"
  SOFTHSM2_CONF="$dir/softhsm2.conf" "$custodian" serve --config "$dir/node.json" --ready-file "$dir/address" "${@:2}" >>"$dir/serve.log" 2>&1 &
  pids[$(($1 - 1))]=$!
}

# Kills the server at this place in pids.
kill_server() {
  kill -KILL "${pids[$1]}"
  wait "${pids[$1]}" 2>/dev/null || true
  unset "pids[$1]" # another program may get this number before the script ends
}

# Starts the killed node N again, at its former address.
restart_node() {
  local name address
  name=$(node_name "$1")
  address=$(sed 's#^https://##' "$work/$name/address")
  rm "$work/$name/address"
  start_node "$1" --override "listen=$address"
  await_address "$name" "${pids[$(($1 - 1))]}"
}

# Puts the two programs, as this script has built them, on the PATH.
path_command() { echo "export PATH=\"$(dirname "$custody"):$(dirname "$custodian"):\$PATH\""; }

# Starts the nodes 1 to N, and writes their set file.
start_nodes() {
  local nodes=$1 threshold=$2 entries=() name i
  for i in $(seq "$nodes"); do start_node "$i"; done
  for i in $(seq "$nodes"); do
    name=$(node_name "$i")
    await_address "$name" "${pids[$((i - 1))]}"
    SOFTHSM2_CONF="$work/$name/softhsm2.conf" "$custodian" log keys --json --config "$work/$name/node.json" >>"$work/log-keys.json"
    entries+=("$(printf '    { "node_id": "%s", "region": "%s", "operator": "operator-%d", "address": "%s", "ca_file": "ca.pem" }' \
      "$name" "${regions[$((i - 1))]}" "$i" "$(cat "$work/$name/address")")")
  done
  {
    printf '{\n  "set_id": "%s",\n  "threshold": %d,\n  "nodes": [\n' "$program" "$threshold"
    for i in "${!entries[@]}"; do printf '%s%s\n' "${entries[$i]}" "$([ "$i" -lt $((nodes - 1)) ] && echo ,)"; done
    printf '  ]\n}\n'
  } >"$work/custodians.json"
}
