#!/usr/bin/env bash
# Runs every block of commands in docs/custody/company-secrets.md, with restic, sops, age and OpenSSH, three nodes on SoftHSM, a vault and a
# certified OpenID provider. Then it destroys the vault's server and the laptop, and gets everything back on a new machine.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
# shellcheck source=../../deploy/lib/prerequisites.sh
. "$root/deploy/lib/prerequisites.sh"
# shellcheck source=../../deploy/lib/loopback.sh
. "$root/deploy/lib/loopback.sh"
# shellcheck source=../lib/operators-pages.sh
. "$root/tests/lib/operators-pages.sh"
program=secrets total_steps=9
# shellcheck source=../../deploy/lib/custodians.sh
. "$root/deploy/lib/custodians.sh"

mapfile -t missing < <(lacking restic:restic age-keygen:age ssh-agent:openssh-client curl:curl)
install_prerequisites "${missing[@]}"
need_conda_program sops go-sops "$artifacts/sops" https://github.com/getsops/sops/releases
install_npm_packages "$root/tests/providers/oidc-provider"
make_work_folder

page=../custody/company-secrets
account="Give the job an account" daily="Back up and check every day" recovery="Get everything back"
# The places in pids, after those of the nodes.
provider=3 vault=4 agent=5
client_secret="a+b&c=$(openssl rand -hex 16)"

# Runs commands on the present machine. They see nothing of the environment of whoever runs the stage, such as an SSH agent.
run() {
  env --ignore-environment --chdir "$home" HOME="$home" PATH="$home/bin:$(dirname "$custody"):$PATH" DOTNET_ROOT="$DOTNET_ROOT" \
    TMPDIR="$TMPDIR" SSH_AUTH_SOCK="$home/agent" SOPS_DISABLE_VERSION_CHECK=1 setsid --wait bash -euo pipefail -c "$1" </dev/null
}

# The day that the page's commands get from date.
set_day() {
  printf '#!/bin/sh\necho day-%s\n' "$1" >"$home/bin/date"
  chmod +x "$home/bin/date"
}

# follow HEADING N: runs a block of the page, with the addresses of this stage.
follow() {
  echo "$1 $2" >>"$work/followed"
  run "$(block "$page" "$1" "$2" | sed -e "s#https://login.acme.example#$issuer#" -e "s#https://acme.example#$work#" \
    -e "s#FINGERPRINT#$fingerprint#" -e "s#/mnt/backup#$work/elsewhere#g" -e "s#-DATE#-day-1#")"
}

# fails_with STATUS WORDS COMMAND...
fails_with() {
  local said status=0
  said=$("${@:3}" 2>&1) || status=$?
  [[ $status -eq $1 && $said == *"$2"* ]] || fail "expected the status $1 and \"$2\", but got $status: $said"
}

# Makes the folder of this name the present machine. It has an SSH agent, and the client's secret from the safe.
new_machine() {
  home="$work/$1"
  mkdir -p "$home/bin" "$home/job"
  echo "$client_secret" >"$home/job/client-secret"
  ssh-agent -D -a "$home/agent" >"$home/log" 2>&1 &
  pids[agent]=$!
  echo $! >"$home/pid"
  await_server "$home" ssh-agent test -S "$home/agent"
}

start_provider() {
  mkdir "$work/provider"
  CLIENTS="{ \"secrets-job\": \"$client_secret\" }" RESOURCE_INDICATORS=names node "$root/tests/providers/oidc-provider/provider.mjs" \
    >"$work/provider/out" 2>"$work/provider/log" &
  pids[provider]=$!
  echo $! >"$work/provider/pid"
  await_server "$work/provider" "the provider" grep -q '^http' "$work/provider/out"
  issuer=$(grep -m 1 '^http' "$work/provider/out")
  printf '{ "issuer": "%s", "client_id": "custodian", "bound": true }\n' "$issuer" >"$work/login.json"
}

# People use the bound login, as in every deployment. The job needs access tokens beside it.
allow_access_tokens() { sed -i 's#"jwks_file": "[^"]*"#"client_ids": ["custodian"], "access_tokens": true#' "$1"; }

# Starts an empty vault, and publishes its files.
start_vault() {
  make_vault ""
  allow_access_tokens "$work/server/vault.json"
  "$custodian_vault" serve --config "$work/server/vault.json" --ready-file "$work/server/address" "$@" >"$work/server/serve.log" 2>&1 &
  pids[vault]=$!
  await_address server "$!"
  address=$(cat "$work/server/address")
  printf '{ "vault_id": "vault.example", "address": "%s", "ca_file": "ca.pem" }\n' "$address" >"$work/vault.json"
  fingerprint=$("$custody" set fingerprint "$work/custodians.json" --quiet)
}

destroy_vault() {
  kill_server "$vault"
  rm -rf "$work/server"
}

# Checks that restic restores the data. The argument is the option that gives it the password.
restores() {
  run "rm -rf restored && restic --repo '$work/elsewhere/restic' $1 restore latest --target restored"
  cmp "$work/expected/ledger" "$home/restored/data/ledger"
}

# Checks that the agent signs with the deploy key, and then empties it.
signs() { run "ssh-add -T '$work/expected/deploy.pub' && ssh-add -D"; }

use_secrets() {
  restores "--password-command 'custody-job vault get prod/restic'"
  follow sops 2 | cmp - "$work/expected/app.yaml"
  follow ssh-add 2
  signs
}

step "starting a provider, three nodes and a vault"
make_authorities
start_provider
for i in 1 2 3; do
  make_node "$(node_name "$i")"
  allow_access_tokens "$work/$(node_name "$i")/node.json"
done
start_nodes 3 2
start_vault

step "the job gets an account"
new_machine laptop
follow "$account" 1
follow "$account" 2
mv "$home/job/secret.txt" "$work/secret-on-paper"
[ -s "$home/kit.html" ] || fail "there is no kit"

step "it stores and uses the secrets"
mkdir "$work/elsewhere" "$work/expected" "$home/data"
openssl rand -out "$home/data/ledger" 100000
echo "database_password: $(openssl rand -hex 12)" >"$home/app.yaml"
follow restic 1
follow restic 2
follow sops 1
follow ssh-add 1
cp "$home"/{data/ledger,app.yaml,app.sops.yaml,deploy.pub} "$work/expected"
use_secrets

step "it backs up and checks, twice on one day"
set_day 1
backup="$work/elsewhere/secrets-day-1.backup"
for _ in 1 2; do
  said=$(follow "$daily" 1 2>&1) || fail "the daily job failed: $said"
  [ -z "$said" ] || fail "the daily job is not silent: $said"
done
! grep -aE 'AGE-SECRET-KEY|OPENSSH PRIVATE KEY|restic|deploy' "$backup" || fail "the backup shows a name or a key"
cp "$backup" "$work/expected/backup"

step "the vault loses its data: the job notices, and keeps its backup"
destroy_vault
start_vault --override "listen=${address#https://}"
fails_with 7 "custody vault import" follow "$daily" 1
fails_with 10 "custody vault list" run "custody-job status --check --quiet"
cmp "$work/expected/backup" "$backup"

step "the vault's server and the laptop are destroyed"
destroy_vault
kill_server "$agent"
rm -rf "$home"

step "a new machine opens the backup without a vault"
new_machine new
cp "$work/secret-on-paper" "$home/job/secret.txt"
cp "$work/expected/app.sops.yaml" "$home"
follow "$account" 1
follow "$recovery" 1
follow "$recovery" 2
restores "--password-file secrets/attributes/prod/restic*"
run "SOPS_AGE_KEY_FILE='$(echo "$home"/secrets/attributes/prod/age*)' sops decrypt app.sops.yaml" | cmp - "$work/expected/app.yaml"
run "ssh-add secrets/attributes/prod/deploy*"
signs
rm -r "$home/secrets"
run "XDG_STATE_HOME=\$HOME/nothing custody vault export secrets --from '$backup' --root job/private.pem && rm -r secrets"

step "it fills a new vault from the backup"
start_vault
follow "$account" 1
fails_with 7 "has no vault on the server" run "custody-job vault list"
follow "$recovery" 3
use_secrets
set_day 1
fails_with 8 "backup of another vault" follow "$daily" 1
set_day 2
follow "$daily" 1

step "after a break-in, it replaces its key and makes a new backup"
said=$(run "{ cat '$work/secret-on-paper'; openssl rand -base64 18; } | custody-job stolen --secret-stdin")
[[ $said == *"the thief may have read every item"* ]] || fail "stolen does not say that the stored secrets need changing: $said"
follow "$daily" 1
follow sops 2 | cmp - "$work/expected/app.yaml"

blocks=$(grep -c '^```sh' "$pages/$page.md")
[ "$(sort -u "$work/followed" | wc -l)" -eq "$blocks" ] || fail "the page has a block that this stage does not run"
echo "all $blocks blocks of the page work, and the secrets outlived the vault and the laptop"
