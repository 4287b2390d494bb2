#!/usr/bin/env bash
# tests/stages/upgrade.sh FOLDER: tests the steps of docs/operators/upgrading.md with the programs of version 1.7 in a folder of
# tests/release.sh. It upgrades three nodes and a vault to today's programs one at a time, and then downgrades them. Both versions have the
# same schemas, so no backup is restored. Anna keeps the custody of 1.7, which refuses unknown fields and log events. Ben uses today's.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
# shellcheck source=../../deploy/lib/prerequisites.sh
. "$root/deploy/lib/prerequisites.sh"
# shellcheck disable=SC2119 # The stage needs no further packages.
install_prerequisites

release=$(realpath "${1:?name the folder that tests/release.sh prints}")
declare -A pids=()
declare -A old=([node]="$release/node/custodian" [vault]="$release/vault/custodian-vault" [custody]="$release/custody/custody")
# shellcheck disable=SC2034 # The functions below get the name of this array as their VERSION.
declare -A new=(
  [node]="$root/custodian/Custodian.Node/$binaries/custodian"
  [vault]="$root/custodian/Custodian.Vault/$binaries/custodian-vault"
  [custody]="$root/client-sdk/programs/Custodian.Cli/$binaries/custody"
)
servers=(node-1 node-2 node-3 vault)

work=$(mktemp -d)
end() {
  [ ${#pids[@]} -eq 0 ] || kill "${pids[@]}" 2>/dev/null || true
  wait
  rm -rf "$work"
}
trap end EXIT

fail() {
  echo "failed: $*" >&2
  exit 1
}

# eventually COMMAND...: repeats the command until it succeeds.
eventually() {
  local deadline=$((SECONDS + 240))
  until "$@"; do
    [ $SECONDS -lt $deadline ] || fail "gave up on: $*"
    sleep 0.1
  done
}

# at SERVER VERSION WORD...: runs a command of a server's program. The version is old or new.
at() {
  local -n programs=$2
  SOFTHSM2_CONF="$work/$1/softhsm2.conf" "${programs[${1%-*}]}" "${@:3}" --config "$1/server.json"
}

is_ready() {
  kill -0 "${pids[$1]}" 2>/dev/null || fail "$1 has ended: $(tail -n 5 "$1/serve.log")"
  [ -s "$1/ready" ]
}

# start SERVER VERSION
start() {
  local -n programs=$2
  rm -f "$1/ready"
  SOFTHSM2_CONF="$work/$1/softhsm2.conf" "${programs[${1%-*}]}" serve --config "$1/server.json" --ready-file "$1/ready" \
    >>"$1/serve.log" 2>&1 &
  pids[$1]=$!
  eventually is_ready "$1"
  at "$1" "$2" status >/dev/null
}

stop() {
  kill "${pids[$1]}"
  wait "${pids[$1]}"
  unset "pids[$1]"
}

# custody USER VERSION WORD...: runs custody on the user's device, with their secret as its input.
custody() {
  local -n programs=$2
  HOME="$work/$1" XDG_STATE_HOME="$work/$1" CUSTODY_TIMEOUT=120 "${programs[custody]}" "${@:3}" --tokens "$1/tokens" --quiet \
    <<<"the secret of $1"
}

vault() { custody "$1" "$2" vault "${@:3}" --vault vault.json --root "$1.key"; }

# field NAME: prints a text of the JSON on the standard input.
field() { grep -oP "\"$1\":\"\\K[^\"]*"; }

enrol() {
  openssl rand -out "$1.key" 32
  "${old[custody]}" dev-token --dir issuer --set set.json --vault vault.json --subject "$1" --out "$1/tokens" >/dev/null
  custody "$1" "$2" enroll --set set.json --key "$1.key" --secret-stdin >/dev/null
}

recover() { custody "$1" "$2" recover --set set.json --out - --secret-stdin | cmp - "$1.key"; }

# share USER VERSION NAME READER: stores an item whose text is its name, and shares it.
share() {
  local words=(share "$3" --with "$4" --for "a test" --until 30d --json) code
  vault "$1" "$2" put --text "$3" --name "$3" >/dev/null
  # Without a terminal, custody first fails with the code that agrees to the consent.
  code=$({ vault "$1" "$2" "${words[@]}" || true; } | field agree)
  vault "$1" "$2" "${words[@]}" --agree "$code" >/dev/null
}

# reads USER VERSION TEXT WORD...: the words choose an item, which must have this text.
reads() { [ "$(vault "$1" "$2" get "${@:4}" --out -)" = "$3" ] || fail "$1 cannot read $3 with the $2 custody"; }

# has_event USER VERSION TEXT: a history ends at the log's newest checkpoint, so it may lack the latest events.
has_event() {
  local history
  history=$(vault "$1" "$2" history --keys vault-keys.json --json) || fail "the $2 custody refuses the history of $1: $history"
  [[ $history == *"$3"* ]]
}

# switch_to VERSION: replaces the servers one at a time. Anna can recover her key throughout.
switch_to() {
  local server
  for server in "${servers[@]}"; do
    stop "$server"
    recover anna old
    start "$server" "$1"
    at "$server" "$1" verify >/dev/null
  done
}

cd "$work"
umask 077
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 60 -subj /CN=server -addext 'subjectAltName=IP:127.0.1.1' \
  -keyout tls.key -out tls.pem 2>/dev/null
"${old[custody]}" dev-issuer --dir issuer --issuer https://login.example >/dev/null
usual='"data": "data", "tls": { "certificate": "../tls.pem", "key": "../tls.key" },
  "issuers": [ { "issuer": "https://login.example", "jwks_file": "../issuer/jwks.json" } ]'
nodes=""
for i in 1 2 3; do
  mkdir -p "node-$i/tokens"
  printf 'directories.tokendir = %s/tokens\nlog.level = ERROR\n' "$work/node-$i" >"node-$i/softhsm2.conf"
  printf 12345678 >"node-$i/pin"
  cat >"node-$i/server.json" <<JSON
{ "node_id": "node-$i.example", "sets": ["set"], "listen": "127.0.1.1:1850$i", $usual,
  "hsm": { "module": "/usr/lib/softhsm/libsofthsm2.so", "token": "custodian", "pin_file": "pin" } }
JSON
  at "node-$i" old init --make-token >/dev/null
  at "node-$i" old log keys --json >>log-keys.json
  nodes+="${nodes:+,} { \"node_id\": \"node-$i.example\", \"region\": \"region-$i\", \"operator\": \"operator-$i\",
    \"address\": \"https://127.0.1.1:1850$i\", \"ca_file\": \"tls.pem\" }"
done
echo "{ \"set_id\": \"set\", \"threshold\": 2, \"nodes\": [ $nodes ] }" >set.json
mkdir vault
echo "{ \"vault_id\": \"vault.example\", \"listen\": \"127.0.1.1:18504\", \"quota\": { \"reserve_mib\": 0 }, $usual }" >vault/server.json
echo '{ "vault_id": "vault.example", "address": "https://127.0.1.1:18504", "ca_file": "tls.pem" }' >vault.json
at vault old init >/dev/null
at vault old log keys --json >vault-keys.json

for server in "${servers[@]}"; do start "$server" old; done
enrol anna old
enrol ben old
vault anna old contact add Ben "$(vault ben old contact --json | field invitation)" >/dev/null
vault ben old contact add Anna "$(vault anna old contact --json | field invitation)" >/dev/null
share anna old Passport Ben
for server in "${servers[@]}"; do at "$server" old backup --to "$server/backup" >/dev/null; done

switch_to new
echo "upgraded one server at a time"
recover ben new
reads ben new Passport --from Anna
share ben new Address Anna
reads anna old Address --from Ben
enrol clara new
vault clara new put --text Will --name Will >/dev/null
vault anna old withdraw Passport >/dev/null
eventually has_event anna old '"withdrawn"'
custody anna old history --set set.json --keys log-keys.json >/dev/null
echo "the custody of 1.7 works at today's servers, and shares with today's custody"

switch_to old
for user in ben clara; do
  recover "$user" old
  custody "$user" old history --set set.json --keys log-keys.json >/dev/null
done
reads clara old Will Will
reads anna old Address --from Ben
eventually has_event ben old '"what":"Address"'
echo "downgraded one server at a time; version 1.7 opens all that today's programs have stored"
