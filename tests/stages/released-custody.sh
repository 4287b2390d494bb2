#!/usr/bin/env bash
# Tests that the custody of version 1.1 can handle the grants that answer a request. Anna answers a bank with this source's custody,
# at this source's vault. The released program then lists these grants, withdraws one, and shows the history, on her device and on a new
# one. It bears the operator's suspension and erasure. Last, it opens a vault that the web app has moved up and given a passkey.
# If you name the built program custody of that release, the script builds nothing. Further programs, of later releases, take part in the
# operator's acts.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=$(cd "$here/../.." && pwd)
# shellcheck source=../../deploy/lib/prerequisites.sh
. "$root/deploy/lib/prerequisites.sh"
# shellcheck source=../lib/tools.sh
. "$here/../lib/tools.sh"
install_tools short
released=ff55629

work=$(mktemp -d) pids=()
end() {
  [ ${#pids[@]} -eq 0 ] || kill "${pids[@]}" 2>/dev/null || true
  wait
  rm -rf "$work"
}
trap end EXIT
fail() { echo "failed: $*" >&2; exit 1; }

server="$root/custodian/Custodian.Vault/$binaries/custodian-vault"
new="$root/client-sdk/programs/Custodian.Cli/$binaries/custody"
if [ $# -gt 0 ]; then
  old=$(realpath "$1")
  shift
else
  old=$("$here/../release.sh" "$released")/custody/custody
  quiet_build "$root/deploy/vault.slnf"
  (cd "$root/client-sdk/web" && npm run --silent build)
fi

programs=("$old")
for later in "$@"; do programs+=("$(realpath "$later")"); done

# await FILE: waits until the newest server has written this file.
await() {
  until [ -s "$1" ]; do
    kill -0 "${pids[-1]}" 2>/dev/null || fail "a server did not start"
    sleep 0.1
  done
}
# vault PROGRAM USER-DEVICE ARGUMENTS...
vault() {
  local program=$1 device=$2
  shift 2
  HOME="$work/$device" XDG_STATE_HOME="$work/$device/state" \
    "$program" vault "$@" --vault vault.json --root "${device%-*}.key" --tokens "tokens/${device%-*}"
}
# shows WORDS COMMAND...
shows() {
  local output
  output=$("${@:2}" 2>&1) && [[ "$output" == *"$1"* ]] || fail "${*:4} does not show '$1': $output"
}

cd "$work"
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 60 -subj /CN=vault -addext 'subjectAltName=IP:127.0.0.1' \
  -keyout tls.key -out tls.pem 2>/dev/null
"$old" dev-issuer --dir issuer --issuer https://login.example >/dev/null
cat >server.json <<JSON
{ "vault_id": "vault.example", "listen": "127.0.0.1:0", "data": "data", "tls": { "certificate": "tls.pem", "key": "tls.key" },
  "issuers": [ { "issuer": "https://login.example", "jwks_file": "issuer/jwks.json" } ], "quota": { "reserve_mib": 0 } }
JSON
"$server" init --config server.json >/dev/null
"$server" log keys --json --config server.json >keys.json
"$server" serve --config server.json --ready-file "$work/address" >serve.log 2>&1 &
pids+=($!)
await address
printf '{ "vault_id": "vault.example", "address": "%s", "ca_file": "tls.pem" }\n' "$(cat address)" >vault.json
for user in anna bank; do
  (umask 077 && openssl rand -out "$user.key" 32)
  "$old" dev-token --dir issuer --vault vault.json --subject "$user" --out "tokens/$user" >/dev/null
done

mkdir -p site/.well-known
python3 -u -m http.server 0 --bind 127.0.0.1 --directory site >site.log 2>/dev/null &
pids+=($!)
await site.log
bank="localhost:$(sed -n 's/.* port \([0-9]*\).*/\1/p' site.log)"
link=$(vault "$new" bank-server request name birthdate --domain "$bank" --allow-localhost --for "to open an account" --by Bank \
  --publish site/.well-known/custodian-contact.json | grep -o 'custodian-request:[^ ]*')

printf 'Anna Lindqvist' | vault "$old" anna-phone put - --name Name >/dev/null
printf 1990-04-17 | vault "$old" anna-phone put - --name Birth >/dev/null
answer=(vault "$new" anna-phone open "$link" --allow-localhost --answer name=Name --answer birthdate=Birth --json)
agreement=$({ "${answer[@]}" </dev/null 2>/dev/null || true; } | sed -n 's/.*"agree":"\([^"]*\)".*/\1/p')
"${answer[@]}" --agree "$agreement" >/dev/null

for device in anna-phone anna-new; do shows "$bank" vault "$old" "$device" list; done
vault "$old" anna-new withdraw Birth >/dev/null
vault "$new" anna-phone receipt Birth --out receipt.json >/dev/null
grep -q '"withdrawal"' receipt.json || fail "the receipt lacks the withdrawal"
"$new" vault receipt verify receipt.json --keys keys.json >/dev/null
for device in anna-phone anna-new; do shows '"withdrawn"' vault "$old" "$device" history --keys keys.json --json; done

operator() { "$server" account "$@" --config server.json --issuer https://login.example --subject anna >/dev/null; }
# fails WORDS COMMAND...
fails() {
  local output
  if output=$("${@:2}" 2>&1) || [[ "$output" != *"$1"* ]]; then fail "${*:4} does not fail with '$1': $output"; fi
}
for program in "${programs[@]}"; do
  operator show
  operator suspend
  before=$(find anna-phone -type f -exec sha256sum {} + | sort)
  for device in anna-phone anna-unused; do fails 'has suspended this account' vault "$program" "$device" list; done
  [ "$before" = "$(find anna-phone -type f -exec sha256sum {} + | sort)" ] || fail "the refusal has changed the device's state"
  operator resume
  shows 'Anna Lindqvist' vault "$program" anna-phone get Name --out -
  operator destroy --yes
  fails 'was deleted' vault "$program" anna-phone list
  printf 'Anna Lindqvist' | vault "$program" anna-phone put - --name Name --restored >/dev/null
  # A history ends with the newest checkpoint, and the vault signs one each second.
  until history=$(vault "$program" anna-phone history --keys keys.json --json) || fail "the history is refused: $history"
    [[ "$history" == *'"deleted"'* && "$history" == *'"what":"Name"'* ]]; do sleep 0.2; done
done

cd "$root/client-sdk/web"
TESTS_RELEASED_CUSTODY="$old" npx vitest run app/test/lifetime.served.test.ts --reporter dot
echo "the custody of $released handles the grants of an answer, the operator's acts, and a vault that has moved up and has a passkey"
