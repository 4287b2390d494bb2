#!/usr/bin/env bash
# Enrols a private key over real custodian nodes on this machine, loses the device, and gets the key back. Run with --help for details and
# options.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=$(dirname "$here")
# shellcheck source=lib/prerequisites.sh
. "$here/lib/prerequisites.sh"

usage() {
  cat <<'TXT'
deploy/quickstart.sh [--nodes N] [--threshold T] [--hsm softhsm|tpm] [--postgres] [--keep]

Starts N custodian nodes on loopback, each with its own HSM, SQLite database, TLS certificate and region;
makes a private key, enrols it under a secret, kills N-T nodes, and recovers the key on a device that never saw it.

  --nodes N      nodes to start, 2 to 16 (default 5)
  --threshold T  nodes that a recovery needs; more than half of N, at most N (default: the smallest such number)
  --hsm KIND     softhsm gives each node a SoftHSM token (default); tpm gives each a TPM 2.0 in software, swtpm
  --postgres     run the last node as two replicas on PostgreSQL behind nginx, and also kill the replica that took the enrolment
  --keep         start the killed nodes again, leave all nodes running, and print the commands to use and to stop them
  --help         this text

Exit status 0 only if the recovered key is identical to the one enrolled.
TXT
}

program=quickstart total_steps=9
# shellcheck source=lib/custodians.sh
. "$here/lib/custodians.sh"
# shellcheck source=lib/replicas.sh
. "$here/lib/replicas.sh"

nodes=5 threshold="" postgres=""
while [ $# -gt 0 ]; do
  case "$1" in
    --nodes) nodes=${2:-}; shift 2 || fail "--nodes wants a number" ;;
    --threshold) threshold=${2:-}; shift 2 || fail "--threshold wants a number" ;;
    --hsm) hsm=${2:-}; shift 2 || fail "--hsm wants softhsm or tpm" ;;
    --postgres) postgres=1; shift ;;
    --keep) keep=1; shift ;;
    --help | -h) usage; exit 0 ;;
    *) usage >&2; exit 2 ;;
  esac
done
[[ $nodes =~ ^[0-9]+$ ]] && [ "$nodes" -ge 2 ] && [ "$nodes" -le 16 ] || fail "--nodes must be 2 to 16"
case "$hsm" in
  softhsm) device="HSM token" ;;
  tpm) device=TPM ;;
  *) fail "--hsm must be softhsm or tpm" ;;
esac
threshold=${threshold:-$((nodes / 2 + 1))}
[[ $threshold =~ ^[0-9]+$ ]] && [ $((2 * threshold)) -gt "$nodes" ] && [ "$threshold" -le "$nodes" ] ||
  fail "--threshold must be more than half of $nodes and at most $nodes"

make_work_folder
step "installing what is missing and building; the first time takes some minutes"
build "$root/deploy/quickstart.slnf"
[ -z "$postgres" ] || install_for_replicas
[ "$hsm" != tpm ] || install_swtpm
took "node and client are built"

step "making a certificate authority, an identity provider and $nodes nodes, each with its own $device"
make_authorities
last=$(node_name "$nodes") settings=""
if [ -n "$postgres" ]; then
  start_database
  # Real nodes on PostgreSQL witness one another, so that they notice a database that was put back.
  settings=$(database_settings '"accept_unnoticed_rollback": true')
fi
for i in $(seq $((nodes - 1))); do make_node "$(node_name "$i")"; done
make_node "$last" "$settings"
took "$nodes ${device}s, databases and certificates are ready"

step "starting $nodes node processes on loopback, with TLS"
start_nodes "$nodes" "$threshold"
if [ -n "$postgres" ]; then
  second=(--config "$work/$last/node.json")
  if [ "$hsm" = tpm ]; then
    # The second replica has a TPM of its own, which gets the keys from the clone file.
    start_tpm "$work/$last/second"
    second+=(--override "hsm:tcti=$tcti")
    "$custodian" keys import --clone "$work/clones/$last.json" "${second[@]}" --override "data=$work/$last/second/data" \
      <<<"$passphrase" >/dev/null
  fi
  add_replica "$last" env SOFTHSM2_CONF="$work/$last/softhsm2.conf" "$custodian" serve "${second[@]}"
  sed -i "s#\"$(cat "$work/$last/address")\"#\"$(cat "$work/balancer/address")\"#" "$work/custodians.json"
  echo "      $last is two replicas on PostgreSQL, behind nginx"
fi
user=user-0017
"$custody" dev-token --dir "$work/issuer" --set "$work/custodians.json" --subject "$user" --out "$work/tokens/{node_id}.jwt" >/dev/null
took "all answer; any $threshold of $nodes give a key back"

# Each device has its own HOME. custody would prefer your own XDG_STATE_HOME, so unset it.
unset XDG_STATE_HOME
client=("--set" "$work/custodians.json" "--tokens" "$work/tokens/{node_id}.jwt")
secret="four words make sense"

step "making a private key with openssl and enrolling it"
mkdir -p "$work/old-device" "$work/new-device"
openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out "$work/old-device/private.pem" 2>/dev/null
printf '%s' "$secret" | HOME="$work/old-device" "$custody" enroll "${client[@]}" --key "$work/old-device/private.pem" --secret-stdin
took "the key is split over $nodes nodes; none of them has seen it"
fingerprint=$(openssl dgst -sha256 -r "$work/old-device/private.pem" | cut -d' ' -f1)
cp "$work/old-device/private.pem" "$work/reference.pem"

lost=$((nodes - threshold))
step "losing the device, and killing $lost node(s) with SIGKILL"
rm -rf "$work/old-device"
for i in $(seq "$lost"); do
  kill_server $((i - 1))
  echo "      $(node_name "$i") is dead"
done
if [ -n "$postgres" ]; then
  kill_server $((nodes - 1))
  echo "      the first replica of $last is dead; the recovery needs that node, so the second must answer"
fi
took "$threshold nodes are left"

step "recovering on a new device: an empty home, the secret, and a token per node"
printf '%s' "$secret" | HOME="$work/new-device" "$custody" recover "${client[@]}" --out "$work/new-device/private.pem" --secret-stdin
took "the key is back"

step "comparing the recovered key with the one enrolled"
cmp "$work/reference.pem" "$work/new-device/private.pem" || fail "the recovered key differs"
took "identical, SHA-256 $fingerprint"

step "trying one wrong secret"
set +e
message=$(printf 'not the secret' | HOME="$work/new-device" "$custody" recover "${client[@]}" --out "$work/new-device/wrong.pem" --secret-stdin 2>&1)
wrong_status=$?
set -e
[ "$wrong_status" -eq 3 ] || { echo "$message" >&2; fail "a wrong secret should exit with status 3, not $wrong_status"; }
printf '%s\n' "$message" | sed 's/^/      /'
[ ! -e "$work/new-device/wrong.pem" ] || fail "a wrong secret wrote a file"
took "refused, and counted by each node that was asked"

step "reading the custodians' logs: everything that happened to this key"
[ -z "$postgres" ] || await_leader "$last"
sleep 2 # a log shows an event within two seconds
HOME="$work/new-device" "$custody" history "${client[@]}" | sed 's/^/      /'
took "signed by each node that is left, and checked"

echo "done in $(seconds_since "$started") s: the key survived the loss of its device and of $lost node(s)${postgres:+, and of one replica}"
if [ -n "$keep" ]; then
  for i in $(seq "$lost"); do restart_node "$i"; done
  [ -z "$postgres" ] || restart_node "$nodes"
  node=$(node_name 1) user_files="--set custodians.json --tokens 'tokens/{node_id}.jwt'"
  for_hsm="set up:   export SOFTHSM2_CONF=$work/$node/softhsm2.conf"
  [ "$hsm" != tpm ] || for_hsm="import:   echo '$passphrase' | custodian keys import --clone clones/$node.json --config $node/node.json"
  cat <<TXT

All $nodes nodes are running, also those that were killed. The next status or recovery reports one attempt, which is the wrong secret that
this script tried. The tokens are valid for an hour. First go to the nodes' folder, and let the shell find custody and custodian:
  cd $work
  $(path_command)

As the user, whose secret is "$secret":
  look:     custody status $user_files
  recover:  custody recover again.pem $user_files
  change:   custody change-secret $user_files
  history:  custody history $user_files --save evidence.json
  verify:   custody history verify evidence.json --keys log-keys.json --issuer $issuer --subject $user

On a device that is set up once, and then needs no --set. The fingerprint covers custodians.json, ca.pem and log-keys.json:
  set up:   XDG_STATE_HOME=$work/device custody setup custodians.json --fingerprint $("$custody" set fingerprint "$work/custodians.json" --quiet)
  history:  XDG_STATE_HOME=$work/device custody history --tokens 'tokens/{node_id}.jwt'

With a key of your own, as another user:
  log in:   custody dev-token --dir issuer --set custodians.json --subject anna --out 'anna/{node_id}.jwt'
  enrol:    custody enroll YOUR_KEY --set custodians.json --tokens 'anna/{node_id}.jwt'

As the operator of $node:
  $for_hsm
  audit:    custodian audit --config $node/node.json
  status:   custodian status --config $node/node.json --override listen=$(sed 's#^https://##' "$work/$node/address")

At the end:
  stop:     kill ${pids[*]}${tpm_pids[*]:+ ${tpm_pids[*]}}${postgres:+ $(storage_pids)}; cd; rm -rf $work
TXT
fi
