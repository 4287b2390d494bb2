#!/usr/bin/env bash
# Tells the story of one person's vault with real servers on this machine. Run with --help for the story.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=$(dirname "$here")
# shellcheck source=lib/prerequisites.sh
. "$here/lib/prerequisites.sh"

usage() {
  cat <<'TXT'
deploy/vault.sh [--postgres] [--keep]

Starts three custodians, a vault and the sample bank on loopback. Anna keeps her name, her date of birth, her address, her passport and her
will in the vault. The bank has never seen her. She opens its link and agrees once, and the bank reads the four things that it asked for.
Anna loses her phone, gets everything back on a new one, sees what the bank has read, and withdraws the passport. The script searches the
vault's whole data folder for her data. Then she deletes her vault, and the bank's receipt still verifies, without any server.

  --postgres   run the vault as two replicas on PostgreSQL and S3 behind nginx, and kill the replica that took Anna's data.
               The S3 server is SeaweedFS: it needs the program weed, or micromamba to install it
  --keep       leave the servers running at the end, and print how to use and stop them; Anna keeps her vault
  --help       this text

Exit status 0 only if every step succeeded.
TXT
}

program=vault total_steps=12
# shellcheck source=lib/custodians.sh
. "$here/lib/custodians.sh"
# shellcheck source=lib/replicas.sh
. "$here/lib/replicas.sh"

postgres=""
for option in "$@"; do
  case "$option" in
    --postgres) postgres=1 ;;
    --keep) keep=1 ;;
    --help | -h) usage; exit 0 ;;
    *) usage >&2; exit 2 ;;
  esac
done
total_steps=$((total_steps + ${postgres:-0} - ${keep:-0}))

# Runs custody as a person. The folder stands for the person's device.
as() {
  local home="$work/$1"
  shift
  HOME="$home" XDG_STATE_HOME="$home/state" "$custody" "$@"
}
# Runs a vault command of custody in the same way.
vault_of() {
  local who=$1
  shift
  as "$who" vault "$@" --tokens "$work/tokens/${who%%-*}"
}
show() { sed 's/^/      /'; }
# Gets a page of the bank. Each browser has cookies of its own.
browse() {
  local browser=$1 path=$2
  curl --silent --show-error --fail --location --noproxy localhost --cookie "$work/$browser.cookies" --cookie-jar "$work/$browser.cookies" \
    "${@:3}" "$site$path"
}
# Sends the form of a page with one field, and gets the next page.
submit() {
  local token
  token=$(browse "$1" "$2" | sed -n 's/.*name="__RequestVerificationToken"[^>]* value="\([^"]*\)".*/\1/p')
  browse "$1" "$2" --data-urlencode "__RequestVerificationToken=$token" --data-urlencode "${3:-begin=}"
}
# Prints the texts in the elements of a page that begin so.
texts_in() { sed -n "s/.*<$1[^>]*>\(.*\)<\/${1%% *}>.*/\1/p" | sed 's/<[^>]*>//g'; }
# Waits until a page of the bank's staff has these words.
await_words() {
  for _ in $(seq 300); do
    [[ "$(browse staff "$1")" != *"$2"* ]] || return 0
    sleep 0.1
  done
  fail "after 30 s, the bank does not show: $2"
}

# Starts the sample bank. Its links name its port, so the script picks one, and another if that is taken.
start_bank() {
  for _ in 1 2 3 4 5; do
    site="http://localhost:$((20000 + RANDOM % 10000))"
    Bank__StaffPassword=$staff_password "$bank" --Urls "$site" --Bank:Address "$site" \
      --Bank:Folder "$work/bank/data" --Bank:RootFile "$work/bank/root.key" --Bank:VaultFile "$work/vault.json" \
      --Bank:KeysFile "$work/vault-keys.json" --Bank:TokenFile "$work/tokens/bank/vault.example.jwt" >"$work/bank/serve.log" 2>&1 &
    pids+=($!)
    while kill -0 "${pids[-1]}" 2>/dev/null; do
      ! grep -q "Application started" "$work/bank/serve.log" || return 0
      sleep 0.1
    done
    unset 'pids[-1]'
  done
  cat "$work/bank/serve.log" >&2
  fail "the bank did not start"
}

make_work_folder
step "installing what is missing and building; the first time takes some minutes"
command -v curl >/dev/null || need_packages curl
[ -z "$postgres" ] || { install_s3; install_for_replicas; }
build "$root/deploy/vault.slnf"
took "custodians, vault, client and bank are built"

step "starting three custodians and a vault"
make_authorities
for i in 1 2 3; do make_node "$(node_name "$i")"; done
start_nodes 3 2
settings=""
if [ -n "$postgres" ]; then
  start_database
  start_bucket
  settings=$(database_settings && bucket_settings && echo '  "log": { "key_file": "log.key" },')
fi
make_vault "$settings"
serve=("$custodian_vault" serve --config "$work/server/vault.json")
"${serve[@]}" --ready-file "$work/server/address" >"$work/server/serve.log" 2>&1 &
first_replica=${#pids[@]}
pids+=($!)
await_address server "${pids[-1]}"
address=$(cat "$work/server/address")
if [ -n "$postgres" ]; then
  add_replica server "${serve[@]}"
  address=$(cat "$work/balancer/address")
  echo "      the vault is two replicas on PostgreSQL and S3, behind nginx"
fi
printf '{ "vault_id": "vault.example", "address": "%s", "ca_file": "ca.pem" }\n' "$address" >"$work/vault.json"
"$custody" dev-token --dir "$work/issuer" --set "$work/custodians.json" --vault "$work/vault.json" --subject anna --out "$work/tokens/anna" >/dev/null
"$custody" dev-token --dir "$work/issuer" --vault "$work/vault.json" --subject bank --out "$work/tokens/bank" >/dev/null
fingerprint=$("$custody" set fingerprint "$work/custodians.json" --quiet)
took "all answer, with TLS; the fingerprint of their files is $fingerprint"

secret="four words make sense"
custodians=(--tokens "$work/tokens/anna" --secret-stdin)

step "Anna makes a private key on her phone. Her custodians keep it, and it opens her vault"
mkdir -p "$work/anna-phone" "$work/anna-new" "$work/bank"
as anna-phone setup "$work/custodians.json" --fingerprint "$fingerprint" --quiet | show
printf '%s' "$secret" | as anna-phone enroll --new-key "$work/anna-phone/private.pem" "${custodians[@]}" --quiet | show
as anna-phone vault setup --root "$work/anna-phone/private.pem" --quiet | show
took "done"

step "Anna stores her name, her date of birth, her address, a scan of her passport (3 MB) and her will"
passport=C01X00T478 birth=1990-04-17 name="Anna Lindqvist" address="1 Mill Lane, Leeds" will="everything to Ben"
printf '\xff\xd8\xff' >"$work/anna-phone/passport.jpg" # the bank checks that the file begins like a JPEG
awk -v number="$passport" 'BEGIN { for (i = 0; length(line) < 3000000 / 60; i++) line = line "x"; for (i = 0; i < 60; i++) print number, line }' \
  >>"$work/anna-phone/passport.jpg"
vault_of anna-phone put "$work/anna-phone/passport.jpg" --name "Passport" | show
vault_of anna-phone put --text "$name" --name "Name" | show
vault_of anna-phone put --text "$birth" --name "Date of birth" | show
vault_of anna-phone put --text "$address" --name "Address" | show
vault_of anna-phone put --text "$will" --name "Last will" | show
cp "$work/anna-phone/passport.jpg" "$work/reference.jpg"
took "encrypted on the phone; the vault gets no key"

step "A bank that has never seen Anna shows her a link"
openssl rand -out "$work/bank/root.key" 32
staff_password=$(openssl rand -hex 12)
start_bank
link=$(submit anna / | sed -n 's/.*id="link" href="\([^"]*\)".*/\1/p')
echo "      ${link:0:60}..."
took "signed by the bank; the vault does not see it"

step "Anna opens the link, reads the consent, and agrees once"
# Without a terminal, custody shows the consent with a code. Only this code agrees to it.
answer=(open "$link" --allow-localhost)
consent=$(HOME="$work/anna-phone" XDG_STATE_HOME="$work/anna-phone/state" setsid --wait "$custody" vault "${answer[@]}" \
  --tokens "$work/tokens/anna" 2>&1) && fail "something was shared before Anna agreed"
echo "      the script has no terminal, so custody shares nothing yet, and shows the consent with a code:"
printf '%s\n' "$consent" | show
agreement=$(sed -n 's/.*--agree \([0-9a-f]*\).*/\1/p' <<<"$consent")
code=$(vault_of anna-phone "${answer[@]}" --agree "$agreement" --json | sed 's/.*"code":"\([^"]*\)".*/\1/')
took "four grants, signed by a key that only Anna's devices have; her return code is $code"

step "Only Anna's browser with Anna's code opens the account. The bank reads the four things"
submit stranger / >/dev/null
[[ "$(submit stranger /apply "code=$code")" == *"fits no answer"* ]] || fail "the code counts in another browser"
[[ "$(submit anna /apply "code=AAAAAAAAAAAAAAAA")" == *"fits no answer"* ]] || fail "a guessed code counts"
submit anna /apply "code=$code" | texts_in h1 | show
submit staff /login "password=$staff_password" >/dev/null
found=$(browse staff /staff/1 | texts_in 'p class="value"')
[ "$found" = "$name"$'\n'"$birth"$'\n'"$address" ] || fail "the bank got something else: $found"
browse staff "/staff/1?item=2&handler=file" | cmp - "$work/reference.jpg" || fail "the bank got another passport"
echo "      the staff reads: ${found//$'\n'/, }, and the passport"
took "the bank has no key for the will"

if [ -n "$postgres" ]; then
  step "The replica that has served so far is killed with SIGKILL"
  kill_server "$first_replica"
  took "from here on, the other replica answers"
fi

step "Anna loses her phone. On a new one, her secret brings everything back"
rm -rf "$work/anna-phone"
as anna-new setup "$work/custodians.json" --fingerprint "$fingerprint" --quiet | show
printf '%s' "$secret" | as anna-new recover "$work/anna-new/private.pem" "${custodians[@]}" --quiet | show
as anna-new vault setup --root "$work/anna-new/private.pem" --quiet >/dev/null
vault_of anna-new list | show
vault_of anna-new get "Passport" --out "$work/anna-new/passport.jpg" | show
cmp "$work/reference.jpg" "$work/anna-new/passport.jpg" || fail "the passport is another one"
took "the passport is identical"

step "Anna sees who has read what"
[ -z "$postgres" ] || await_leader server
sleep 2 # the log shows an event within two seconds
history=$(vault_of anna-new history)
printf '%s\n' "$history" | show
grep -q "${site#http://} read Date of birth" <<<"$history" || fail "the history does not show that the bank has read"
took "the vault writes it down before it sends anything"

step "Anna withdraws the passport, and the bank sees it"
vault_of anna-new withdraw "Passport" | show
await_words /staff "Passport: Withdrawn"
browse staff /staff | texts_in li | show
await_words "/staff/1?item=2&handler=receipt" '"withdrawal"'
took "the bank's receipt has the withdrawal too"

step "Searching a copy of the vault's whole data folder${postgres:+, database and bucket} for Anna's data"
cp -r "$work/server/data" "$work/stolen"
if [ -n "$postgres" ]; then
  cp -r "$work/server/second/data" "$work/stolen/second"
  export_storage "$work/stolen"
fi
words=("$passport" "$birth" "$name" "$address" "$will" "Passport" "Date of birth" "birthdate" "${site#http://}" "$code" "open an account"
  "High Street" "$(sed -n 2p "$work/anna-new/private.pem")")
for word in "${words[@]}"; do
  if grep -rqaF -- "$word" "$work/stolen"; then fail "the vault's data has \"$word\" in it"; fi
done
grep -qaF -- "$passport" "$work/reference.jpg" || fail "the search finds nothing even in the passport itself"
took "$(du -sh "$work/stolen" | cut -f1) searched, nothing found"

if [ -z "$keep" ]; then
  step "Anna deletes her vault. The bank's receipt verifies after all servers have stopped"
  vault_of anna-new delete --yes | show
  await_words /staff "Name: Vault deleted"
  browse staff "/staff/1?item=2&handler=receipt" --output "$work/receipt.json"
  kill "${pids[@]}"
  wait "${pids[@]}" || true
  pids=()
  stop_storage
  as auditor vault receipt verify "$work/receipt.json" --keys "$work/vault-keys.json" | show
  took "it needs only the file and the public keys of the vault's log"
fi

echo "done in $(seconds_since "$started") s: Anna's data was read by Anna, and by her bank as far as she agreed"
if [ -n "$keep" ]; then
  "$custody" dev-token --dir "$work/issuer" --set "$work/custodians.json" --vault "$work/vault.json" --subject app-user \
    --out "$work/app/tokens" >/dev/null
  cp "$work"/{custodians.json,vault.json,ca.pem} "$work/app"
  cat <<TXT

The servers keep running. Their files are in $work
  Anna:   HOME=$work/anna-new XDG_STATE_HOME=$work/anna-new/state $custody vault list --tokens $work/tokens/anna
  bank:   $site; the password of its staff is $staff_password
  app:    $work/app has the servers' files and the tokens of a new user, for docs/apps/account.md
  stop:   kill ${pids[*]}${postgres:+ $(storage_pids)}; rm -rf $work
TXT
fi
