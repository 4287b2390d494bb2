#!/usr/bin/env bash
# Tests the steps of docs/operators/upgrading.md. Three nodes of version 1.0 keep a user's key. The script upgrades them to this
# source one at a time, and rolls one of them back with the backup from before the upgrade. If you name two folders with the built
# programs custodian and custody of version 1.0, it builds nothing.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=$(cd "$here/../.." && pwd)
# shellcheck source=../../deploy/lib/prerequisites.sh
. "$root/deploy/lib/prerequisites.sh"
install_prerequisites
released=9385c39

work=$(mktemp -d)
declare -A pids
end() {
  [ ${#pids[@]} -eq 0 ] || kill "${pids[@]}" 2>/dev/null || true
  wait
  rm -rf "$work"
}
trap end EXIT
fail() { echo "failed: $*" >&2; exit 1; }

new_node="$root/custodian/Custodian.Node/$binaries/custodian"
new_client="$root/client-sdk/programs/Custodian.Cli/$binaries/custody"
if [ $# -eq 2 ]; then
  old_node="$1/custodian" old_client="$2/custody"
else
  old=$("$here/../release.sh" "$released")
  old_node="$old/node/custodian" old_client="$old/custody/custody"
  quiet_build "$root/deploy/quickstart.slnf"
fi

cd "$work"
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 60 -subj /CN=node -addext 'subjectAltName=IP:127.0.1.1' \
  -keyout tls.key -out tls.pem 2>/dev/null
"$old_client" dev-issuer --dir issuer --issuer https://login.example >/dev/null

# start NUMBER PROGRAM: starts a node, at the same address each time.
start() {
  local node="$work/node-$1"
  rm -f "$node/ready"
  SOFTHSM2_CONF="$node/softhsm2.conf" "$2" serve --config "$node/node.json" --ready-file "$node/ready" >>"$node/serve.log" 2>&1 &
  pids[$1]=$!
  for _ in $(seq 600); do
    [ -s "$node/ready" ] && return
    kill -0 "${pids[$1]}" 2>/dev/null || break
    sleep 0.1
  done
  tail -n 5 "$node/serve.log" >&2
  fail "node $1 does not serve with $2"
}
stop() { kill "${pids[$1]}" && wait "${pids[$1]}"; unset "pids[$1]"; }
at() { local number=$1; shift; SOFTHSM2_CONF="$work/node-$number/softhsm2.conf" "$@" --config "$work/node-$number/node.json"; }
enrol() { printf 'the secret of %s' "$2" | "$1" enroll --set set.json --tokens "$2/{node_id}.jwt" --key "$2.key" --secret-stdin >/dev/null 2>&1; }
recover() {
  rm -f back
  printf 'the secret of %s' "$2" | "$1" recover --set set.json --tokens "$2/{node_id}.jwt" --out back --secret-stdin >recover.log 2>&1 ||
    { cat recover.log >&2; fail "no key for $2"; }
  cmp "$2.key" back
}

nodes=""
for i in 1 2 3; do
  mkdir -p "node-$i/tokens"
  printf 'directories.tokendir = %s/tokens\nobjectstore.backend = file\nlog.level = ERROR\n' "$work/node-$i" >"node-$i/softhsm2.conf"
  (umask 077 && printf 12345678 >"node-$i/pin")
  cat >"node-$i/node.json" <<JSON
{ "node_id": "node-$i.example", "sets": ["set"], "listen": "127.0.1.1:$((18500 + i))", "data": "data",
  "tls": { "certificate": "../tls.pem", "key": "../tls.key" },
  "hsm": { "module": "/usr/lib/softhsm/libsofthsm2.so", "token": "custodian", "pin_file": "pin" },
  "issuers": [ { "issuer": "https://login.example", "jwks_file": "../issuer/jwks.json" } ] }
JSON
  at "$i" "$old_node" init --make-token >/dev/null 2>&1
  start "$i" "$old_node"
  nodes+="${nodes:+,} { \"node_id\": \"node-$i.example\", \"region\": \"region-$i\", \"operator\": \"operator-$i\",
    \"address\": \"https://127.0.1.1:$((18500 + i))\", \"ca_file\": \"tls.pem\" }"
done
echo "{ \"set_id\": \"set\", \"threshold\": 2, \"nodes\": [ $nodes ] }" >set.json
for user in before after; do
  head -c 1000 /dev/urandom >"$user.key"
  "$old_client" dev-token --dir issuer --set set.json --subject "$user" --out "$user/{node_id}.jwt" >/dev/null
done
enrol "$old_client" before

for i in 1 2 3; do
  at "$i" "$old_node" backup --to "$work/backup-$i.db" >/dev/null
  stop "$i"
  start "$i" "$new_node"
  recover "$old_client" before
done
echo "upgraded one node at a time; the key came back after each step"
recover "$new_client" before
enrol "$new_client" after

stop 1
if at 1 "$old_node" status >refused.log 2>&1; then fail "the older program opens a newer schema"; fi
grep -q schema refused.log || { cat refused.log >&2; fail "the older program does not say why it refuses"; }
start 1 "$new_node"
recover "$new_client" after
stop 1
echo "the older program refuses the newer database and changes nothing"

words=$(at 1 "$old_node" restore --from "$work/backup-1.db" --replace </dev/null 2>&1 || true)
words=$(sed -n 's/.*--accept "\([^"]*\)".*/\1/p' <<<"$words" | head -n 1)
[ -n "$words" ] || fail "restore does not say what to accept"
at 1 "$old_node" restore --from "$work/backup-1.db" --replace --accept "$words" >/dev/null
start 1 "$old_node"
stop 3
recover "$old_client" before
start 3 "$new_node"
recover "$old_client" after
at 1 "$old_node" status || true
echo "rolled one node back with the backup from before the upgrade; it lacks the record of the user who enrolled later"
