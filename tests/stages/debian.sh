#!/usr/bin/env bash
# Installs the Debian packages of node and vault into a clean system without .NET, and uses them there under systemd as an operator does.
# The system is a container whose only network is loopback. Both servers start on SQLite, and then move to PostgreSQL and S3.
# At the end, a node runs on swtpm. A copy of /dev/null stands for its device in the sandbox; machine.sh uses a kernel's real device.
# If you name the files of both packages, it uses these instead of building them.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=../lib/clean-root.sh
. "$here/../lib/clean-root.sh"
# shellcheck source=../lib/tools.sh
. "$here/../lib/tools.sh"
# shellcheck source=overdue-backups.sh
. "$here/overdue-backups.sh"
need_root
mapfile -t missing < <(lacking debootstrap:debootstrap systemd-nspawn:systemd-container openssl:openssl \
  /usr/lib/python3/dist-packages/aiosmtpd:python3-aiosmtpd)
need_packages "${missing[@]}"

work=$(mktemp -d)
system="$work/system"
container=
mail_server=
halt() {
  [ -z "$mail_server" ] || kill "$mail_server" 2>/dev/null || true
  mail_server=
  [ -n "$container" ] || return 0
  kill -TERM "$container" 2>/dev/null || true
  wait "$container" || true
  container=
}
trap 'halt; stop_shared_servers; rm -rf "$work"' EXIT
install_postgres
install_s3

boot() {
  systemd-nspawn -D "$system" --boot --private-network --register=no --keep-unit --link-journal=no --console=pipe \
    </dev/null >"$work/boot.log" 2>&1 &
  container=$!
  until_true pgrep -P "$container"
  init=$(pgrep -P "$container")
  until_true inside systemctl is-system-running --wait
}
inside() { nsenter -t "$init" -m -p -n -i -u -C "$@"; }
is_ready() { [ "$(inside curl -sk https://127.0.0.1:8443/readyz)" = ready ]; }
property() { inside systemctl show -P "$1" custodian; }
issue_certificate() {
  local issued="$system/root/issued"
  mkdir -p "$issued"
  [ -e "$issued/ca.pem" ] || openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 60 -subj /CN=authority \
    -keyout "$issued/ca.key" -out "$issued/ca.pem" 2>/dev/null
  openssl req -x509 -CA "$issued/ca.pem" -CAkey "$issued/ca.key" -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30 -subj "/CN=$1" \
    -addext 'subjectAltName=IP:127.0.0.1' -addext basicConstraints=critical,CA:FALSE \
    -keyout "$issued/privkey.pem" -out "$issued/fullchain.pem" 2>/dev/null
  inside env RENEWED_LINEAGE=/root/issued /usr/lib/custodian/certbot-hook
}
shows_certificate() { inside curl -skv https://127.0.0.1:8443/livez 2>&1 | grep -q "subject: CN=$1"; }

if [ $# -gt 0 ]; then
  package=$1 vault_package=$2
else
  echo "building the packages"
  package=$("$here/../../deploy/package.sh" --out "$work" 2>"$work/build.log") || { tail "$work/build.log" >&2; fail "no package"; }
  vault_package=$("$here/../../deploy/package.sh" --vault --out "$work" 2>"$work/build.log") ||
    { tail "$work/build.log" >&2; fail "no package"; }
fi
echo "making a clean system"
make_root "$system" systemd systemd-sysv adduser ca-certificates curl softhsm2 swtpm "$(icu_package)" libssl3
cache_recommended "$system" "$package"
! chroot "$system" sh -c 'command -v dotnet' || fail "the system has .NET"
cp "$package" "$system/root/custodian.deb"
cp "$vault_package" "$system/root/custodian-vault.deb"
boot

echo "installing and configuring"
inside dpkg -i /root/custodian.deb >/dev/null
inside systemd-analyze verify custodian.service custodian-backup.timer
issue_certificate first
(umask 077 && printf 12345678 >"$system/etc/custodian/pin")
printf 'directories.tokendir = /var/lib/custodian/tokens\nobjectstore.backend = file\nlog.level = ERROR\n' >"$system/etc/custodian/softhsm2.conf"
echo SOFTHSM2_CONF=/etc/custodian/softhsm2.conf >"$system/etc/default/custodian"
inside install -d -m 0700 -o custodian -g custodian /var/lib/custodian/tokens
inside custody dev-issuer --dir /root/issuer --issuer https://login.example >/dev/null
cp "$system/root/issuer/jwks.json" "$system/etc/custodian/"
sed 's#0\.0\.0\.0:8443#127.0.0.1:8443#; s#"https://login.example"#&, "jwks_file": "jwks.json", "access_tokens": true#' \
  "$system/usr/share/doc/custodian/examples/node.json" >"$system/etc/custodian/node.json"
inside custodian init --make-token --config /etc/custodian/node.json >/dev/null
inside systemctl enable --now custodian 2>/dev/null
until_true is_ready
until_true inside custodian status --config /etc/custodian/node.json
[ "$(property User)" = custodian ] || fail "it runs as another user"
inside sh -c "grep -q '^Seccomp:.2' /proc/$(property MainPID)/status" || fail "it runs without the filter of system calls"

echo "enrolling and recovering a key"
cat >"$system/root/custodians.json" <<'JSON'
{ "set_id": "example-prod", "threshold": 1, "nodes": [ { "node_id": "node-1.example", "region": "here", "operator": "me",
  "address": "https://127.0.0.1:8443", "ca_file": "/root/issued/ca.pem" } ] }
JSON
head -c 1000 /dev/urandom >"$system/root/private.key"
inside custody dev-token --dir /root/issuer --set /root/custodians.json --subject user --out '/root/{node_id}.jwt' >/dev/null
client=(--set /root/custodians.json --tokens '/root/{node_id}.jwt' --secret-stdin)
printf 'four words make sense' | inside custody enroll "${client[@]}" --key /root/private.key
printf 'four words make sense' | inside custody recover "${client[@]}" --out /root/recovered.key
cmp "$system/root/private.key" "$system/root/recovered.key"

echo "renewing the certificate while four callers never pause"
call_on() {
  while [ ! -e "$work/renewed" ]; do
    inside custody status "${client[@]:0:4}" >/dev/null 2>>"$work/failures" || echo "a call failed" >>"$work/failures"
    echo >>"$work/calls"
  done
}
has_calls() { [ "$(wc -l <"$work/calls")" -ge "$1" ]; }
touch "$work/calls" "$work/failures"
callers=()
for _ in 1 2 3 4; do
  call_on &
  callers+=($!)
done
until_true has_calls 8
issue_certificate second
until_true shows_certificate second
until_true has_calls $(($(wc -l <"$work/calls") + 8))
touch "$work/renewed"
wait "${callers[@]}"
! grep -q 'a call failed' "$work/failures" || fail "calls failed: $(head -n 5 "$work/failures")"

echo "renewing the certificate without its key"
mkdir "$system/root/half"
cp "$system/root/issued/ca.pem" "$system/root/half/fullchain.pem"
! inside env RENEWED_LINEAGE=/root/half /usr/lib/custodian/certbot-hook 2>/dev/null || fail "the hook did not notice the missing key"
cmp "$system/root/issued/fullchain.pem" "$system/etc/custodian/tls/fullchain.pem"

echo "backing up, upgrading"
inside custodian backup --config /etc/custodian/node.json --to /var/backups/custodian/first.db
cp "$system/var/backups/custodian/first.db" "$system/root/"
! inside custodian restore --config /etc/custodian/node.json --from /root/first.db 2>"$work/restore" || fail "it restored over a database"
grep -q 'the user custodian may not look into the folder of /root/first.db' "$work/restore" || fail "$(cat "$work/restore")"
inside dpkg -i /root/custodian.deb >/dev/null
until_true is_ready
inside systemctl is-active --quiet custodian-backup.timer || fail "the upgrade stopped the backups"
inside systemctl start custodian-backup
inside test -f /var/backups/custodian/scheduled/newest
inside systemctl disable --now custodian-backup.timer 2>/dev/null
inside dpkg -i /root/custodian.deb >/dev/null
! inside systemctl is-active --quiet custodian-backup.timer || fail "the upgrade turned the backups on"
until_true is_ready

echo "refusing an upgrade on a processor like QEMU's qemu64"
sed -E '/^flags/s/ (popcnt|ssse3|sse4_1|sse4_2)\b//g' /proc/cpuinfo >"$system/root/cpuinfo"
is_refused() {
  ! inside unshare --mount sh -c "mount --bind /root/cpuinfo /proc/cpuinfo && dpkg -i /root/$1.deb" >"$work/said" 2>&1 &&
    grep -q "^$1: this version needs an x86-64-v2 processor" "$work/said"
}
installed=$(stat -c %i "$system/usr/lib/custodian/custodian")
is_refused custodian && is_refused custodian-vault || fail "a package did not refuse the processor: $(cat "$work/said")"
[ "$(stat -c %i "$system/usr/lib/custodian/custodian")" = "$installed" ] || fail "the refused package replaced the node"
until_true is_ready

echo "keeping a document in a vault"
inside dpkg -i /root/custodian-vault.deb >/dev/null
inside systemd-analyze verify custodian-vault.service custodian-vault-backup.timer
vault_makes_backups() { inside systemctl is-active --quiet custodian-vault-backup.timer; }
vault_makes_backups || fail "a new vault makes no backups"
inside env RENEWED_LINEAGE=/root/issued /usr/lib/custodian-vault/certbot-hook
cp "$system/root/issuer/jwks.json" "$system/etc/custodian-vault/"
sed 's#0\.0\.0\.0:8444#127.0.0.1:8444#; s#"https://login.example"#&, "jwks_file": "jwks.json", "access_tokens": true#' \
  "$system/usr/share/doc/custodian-vault/examples/vault.json" >"$system/etc/custodian-vault/vault.json"
vault() { inside custodian-vault "$1" --config /etc/custodian-vault/vault.json "${@:2}"; }
vault init >/dev/null
inside systemctl enable --now custodian-vault 2>/dev/null
until_true vault status
[ "$(inside systemctl show -P User custodian-vault)" = custodian-vault ] || fail "the vault runs as another user"
printf '{ "vault_id": "vault.example", "address": "https://127.0.0.1:8444", "ca_file": "/root/issued/ca.pem" }\n' >"$system/root/vault.json"
inside custody dev-token --dir /root/issuer --vault /root/vault.json --subject user --out /root/vault.jwt >/dev/null
document=(--vault /root/vault.json --root /root/private.key --tokens /root/vault.jwt)
inside env HOME=/root custody vault put /root/issued/ca.pem --name certificate "${document[@]}" >/dev/null
vault backup --to /var/backups/custodian-vault/first >/dev/null
inside dpkg -i /root/custodian-vault.deb >/dev/null
vault_makes_backups || fail "the upgrade stopped the vault's backups"
inside systemctl disable --now custodian-vault-backup.timer 2>/dev/null
inside dpkg -i /root/custodian-vault.deb >/dev/null
! vault_makes_backups || fail "the upgrade turned the vault's backups on"
until_true vault status
inside env HOME=/root custody vault get certificate --out /root/again.pem "${document[@]}" >/dev/null
cmp "$system/root/issued/ca.pem" "$system/root/again.pem"

echo "sending mail, with a password that only root can read"
# The mail server runs outside the system, but on its loopback.
mkdir "$work/mail"
cp "$system/root/issued/fullchain.pem" "$work/mail/tls.pem"
cp "$system/root/issued/privkey.pem" "$work/mail/tls.key"
echo 'a password' >"$work/mail/password"
nsenter -t "$init" -n /usr/bin/python3 "$here/../python/mail_server.py" 127.0.0.1 587 starttls "$work/mail" \
  >"$work/mails" 2>"$work/mail.log" &
mail_server=$!
until_true grep -qx ready "$work/mails"
mail='"notices": { "mail": { "host": "127.0.0.1", "ca_file": "mail-ca.pem", "from": "notices@example.com", '
mail+='"user": "custodian", "merge_s": 0 } }'
has_mail() { grep -qF "\"To\": \"$1\"" "$work/mails"; }
turn_mail_on() {
  local name=$1 file=/etc/$1/$2
  inside systemctl stop "$name"
  install -m 0644 "$system/root/issued/ca.pem" "$system/etc/$name/mail-ca.pem"
  install -m 0600 "$work/mail/password" "$system/etc/$name/mail-password"
  printf '[Service]\nLoadCredential=mail-password:/etc/%s/mail-password\n' "$name" |
    install -D -m 0644 /dev/stdin "$system/etc/systemd/system/$name.service.d/mail.conf"
  sed -i "1a $mail," "$system$file"
  inside "$name" doctor --config "$file" --trial-mail "$name@example.com" >"$work/doctor" || fail "$(cat "$work/doctor")"
  until_true has_mail "$name@example.com"
  inside systemctl daemon-reload
  inside systemctl start "$name"
  until_true inside "$name" status --config "$file"
}
turn_mail_on custodian node.json
turn_mail_on custodian-vault vault.json
inside custody notices add at-node@example.com "${client[@]:0:4}"
inside env HOME=/root custody notices add at-vault@example.com --vault-only --vault /root/vault.json --tokens /root/vault.jwt
until_true has_mail at-node@example.com
until_true has_mail at-vault@example.com

echo "moving node and vault to PostgreSQL and S3, with credentials that only root can read"
# The servers run outside the system, but on its loopback. PostgreSQL runs as another user, who must reach its folder.
chmod 711 "$work"
for kind in postgres s3; do
  nsenter -t "$init" -n "$here/../server.sh" "$kind" "$work/$kind" >"$work/$kind.out" 2>&1 &
  shared_servers[$work/$kind]=$!
done
await_shared_servers
echo '127.0.0.1 localhost' >"$system/etc/hosts"
database="\"database\": { \"postgres\": { \"hosts\": [\"127.0.0.1:$(cat "$work/postgres/port")\"], \"ca_file\": \"postgres-ca.pem\","
database+=' "database": "custodian", "user": "custodian"'
bucket="\"contents\": { \"s3\": { \"endpoint\": \"$(cat "$work/s3/tls-endpoint")\", \"ca_file\": \"s3-ca.pem\", \"region\": \"us-east-1\","
bucket+=" \"bucket\": \"custodian\", \"access_key_id\": \"$(cat "$work/s3/access-key-id")\" } }"
install -m 0644 "$work/s3/ca.pem" "$system/etc/custodian-vault/s3-ca.pem"
install -m 0600 "$work/s3/secret-key" "$system/etc/custodian-vault/s3-secret-key"
install -m 0600 "$system/var/lib/custodian-vault/log.key" "$system/etc/custodian-vault/log-key"
rm "$system/var/lib/custodian-vault/log.key"
move_to_postgres() {
  local name=$1 file=/etc/$1/$2 settings=$3
  inside systemctl stop "$name"
  install -m 0644 "$work/postgres/ca.pem" "$system/etc/$name/postgres-ca.pem"
  install -m 0600 "$work/postgres/password" "$system/etc/$name/postgres-password"
  install -D -m 0644 -t "$system/etc/systemd/system/$name.service.d" "$system/usr/share/doc/$name/examples/replica.conf"
  sed -i "1a $settings," "$system$file"
  inside "$name" move --to postgres --config "$file" >/dev/null
  inside systemctl daemon-reload
  inside systemctl start "$name"
  until_true inside "$name" status --config "$file"
}
move_to_postgres custodian node.json "$database, \"accept_unnoticed_rollback\": true } }"
move_to_postgres custodian-vault vault.json "$database } }, $bucket"
printf 'four words make sense' | inside custody recover "${client[@]}" --out /root/moved.key
cmp "$system/root/private.key" "$system/root/moved.key"
inside env HOME=/root custody vault put /root/custodian-vault.deb --name package "${document[@]}" >/dev/null
inside env HOME=/root custody vault get package --out /root/moved.deb "${document[@]}" >/dev/null
cmp "$system/root/custodian-vault.deb" "$system/root/moved.deb"

echo "moving them back"
move_to_sqlite() {
  local name=$1 file=/etc/$1/$2
  inside systemctl stop "$name"
  inside "$name" move --to sqlite --config "$file" >/dev/null
  sed -i 2d "$system$file"
  inside systemctl start "$name"
  until_true inside "$name" status --config "$file"
}
move_to_sqlite custodian node.json
move_to_sqlite custodian-vault vault.json
inside custody notices "${client[@]:0:4}" >"$work/notices"
grep -q at-node@example.com "$work/notices" || fail "the moves lost an address"

inside dpkg --purge custodian-vault 2>/dev/null
[ -e "$system/var/lib/custodian-vault/vault.db" ] || fail "purging the package deleted the vault's database"

echo "starting while a file of the settings is missing"
mv "$system/etc/custodian/jwks.json" "$system/root/"
inside systemctl restart custodian
is_tried_again() { [ "$(property NRestarts)" -gt 0 ]; }
until_true is_tried_again
mv "$system/root/jwks.json" "$system/etc/custodian/"
until_true is_ready

echo "starting with a wrong PIN"
(umask 077 && printf 87654321 >"$system/etc/custodian/pin")
inside systemctl restart custodian
until_true inside systemctl is-failed custodian
[ "$(property ExecMainStatus) $(property NRestarts)" = "6 0" ] || fail "it was started again, or ended for another reason"

inside dpkg --purge custodian 2>/dev/null
[ -e "$system/var/lib/custodian/custodian.db" ] || fail "purging the package deleted the database"
dead_links() { inside find /etc/systemd/system -path '*custodian*' -xtype l; }
[ -z "$(dead_links)" ] || fail "purging the packages left dead links: $(dead_links)"

echo "making a node and a vault with one command each"
rm -rf "$system"/{etc,var/lib,etc/default}/custodian{,-vault} "$system"/etc/systemd/system/custodian*.service.d "$system/root/vault.json"
inside dpkg -i /root/custodian.deb /root/custodian-vault.deb >/dev/null
inside systemctl stop custodian custodian-vault
inside env RENEWED_LINEAGE=/root/issued /usr/lib/custodian/certbot-hook
inside env RENEWED_LINEAGE=/root/issued /usr/lib/custodian-vault/certbot-hook
install -m 0644 "$system/root/issued/ca.pem" "$system/etc/ssl/"
# As ssh runs it: in a folder that the service's user cannot read.
as_root() { inside env -C /root "$@"; }
node_flags=(--node-id node-1.example --set example-prod --region here --operator me --address https://127.0.0.1:8443 --ca /etc/ssl/ca.pem)
! as_root custodian init "${node_flags[@]}" --make-token --tls-key /root/issued/privkey.pem 2>"$work/init" || fail "it took an unreadable key"
grep -q 'the user custodian may not look into the folder' "$work/init" || fail "$(cat "$work/init")"
[ ! -e "$system/etc/custodian/node.json" ] && [ ! -e "$system/etc/custodian/pin" ] || fail "a refused init left files"
as_root custodian init "${node_flags[@]}" --make-token >"$work/node-card.json" 2>"$work/init" || fail "$(cat "$work/init")"
as_root custodian init "${node_flags[@]}" --make-token 2>/dev/null | cmp - "$work/node-card.json"
[ "$(stat -c '%u %a' "$system/etc/custodian/pin")" = "0 600" ] || fail "others can read the PIN"
as_root custodian-vault init --vault-id vault.example --address https://127.0.0.1:8444 >"$work/vault-card.json" 2>"$work/init" ||
  fail "$(cat "$work/init")"

echo "giving init a PIN that exists"
mv "$system/etc/custodian/pin" "$work/pin"
! echo 87654321 | as_root custodian init "${node_flags[@]}" >/dev/null 2>&1 || fail "it took a wrong PIN"
[ ! -e "$system/etc/custodian/pin" ] || fail "it kept a wrong PIN"
as_root custodian init "${node_flags[@]}" <"$work/pin" 2>/dev/null | cmp - "$work/node-card.json"
cmp "$work/pin" "$system/etc/custodian/pin"

echo "starting both from one servers.json"
write_servers() {
  /usr/bin/python3 - "$work/node-card.json" "$work/vault-card.json" >"$work/servers.json" <<'PYTHON'
import json, sys
node, vault = (json.load(open(card)) for card in sys.argv[1:])
print(json.dumps({
    "issuers": [{"issuer": "https://login.example", "client_ids": ["custodian"]}],
    "sets": [{"set_id": "example-prod", "threshold": 1, "nodes": [node["node"] | {"ca_file": "ca.pem"}]}],
    "authorities": {"ca.pem": node["ca"]},
    "log_keys": node["log_keys"],
    "vault": {"vault_id": "vault.example", "log_keys": vault["log_keys"]}}))
PYTHON
}
write_servers
for name in custodian custodian-vault; do
  install -m 0644 "$work/servers.json" "$system/etc/$name/"
  # The system has no network, so the issuer's keys come from a file.
  cp "$system/root/issuer/jwks.json" "$system/etc/$name/"
  printf 'CUSTODIAN_ISSUERS__0__%s\n' ISSUER=https://login.example JWKS_FILE=jwks.json >>"$system/etc/default/$name"
  inside systemctl enable --now "$name" 2>/dev/null
  until_true as_root "$name" status
done

echo "missing the backups of a vault that is ten days old"
vault_makes_backups || fail "a vault that was purged and installed again makes no backups"
age_vault "$system/var/lib/custodian-vault/vault.db"
misses_backups as_root custodian-vault status
inside systemctl start custodian-vault-backup
inside test -f /var/backups/custodian-vault/scheduled/newest/vault.db
until_true as_root custodian-vault status

has_tpm_rights() { [[ $(inside id -nG custodian) == *tss* ]] || [ -e "$system/etc/systemd/system/custodian.service.d" ]; }
lose_machine() {
  inside systemctl disable --now custodian 2>/dev/null
  inside dpkg --purge custodian >/dev/null 2>&1
  inside deluser --quiet --system custodian
  rm -rf "$system"/{etc,var/lib,var/backups,etc/default}/custodian "$system/etc/systemd/system/custodian.service.d"
  inside apt-get install -y /root/custodian.deb >"$work/apt" 2>&1 || fail "$(tail "$work/apt")"
  inside env RENEWED_LINEAGE=/root/issued /usr/lib/custodian/certbot-hook
  cp "$system/root/issuer/jwks.json" "$system/etc/custodian/"
  printf 'CUSTODIAN_ISSUERS__0__%s\n' ISSUER=https://login.example JWKS_FILE=jwks.json ACCESS_TOKENS=true >"$system/etc/default/custodian"
}
# refused TEXT ARGUMENT...: custodian fails with this text.
refused() { ! as_root custodian "${@:2}" >"$work/said" 2>&1 && grep -q -- "$1" "$work/said" || fail "not '$1': $(cat "$work/said")"; }
in_sandbox() { inside nsenter -t "$(property MainPID)" -m setpriv --reuid=custodian --regid=custodian --init-groups "$@"; }

echo "installing with the libraries for a TPM"
! inside dpkg -s libtss2-tctildr0 libtss2-tctildr0t64 2>/dev/null | grep -q installed || fail "the nodes above had a TPM's library"
! has_tpm_rights || fail "a node without a TPM has rights to one"
inside systemctl stop custodian-vault
lose_machine
refused 'There is no device /dev/tpmrm0' init "${node_flags[@]}" --tpm </dev/null
[ ! -e "$system/etc/custodian/node.json" ] && [ ! -e "$system/etc/custodian/pin" ] && ! has_tpm_rights || fail "a refused init left traces"

echo "asking for no PIN with AWS KMS"
# Nothing listens at this address, so init fails.
! as_root env AWS_EC2_METADATA_DISABLED=true AWS_ACCESS_KEY_ID=none AWS_SECRET_ACCESS_KEY=none custodian init "${node_flags[@]}" \
  --aws-kms eu-west-1 --override hsm:endpoint=https://127.0.0.1:8445 </dev/null >"$work/said" 2>&1 || fail "init worked without KMS"
! grep -q PIN "$work/said" && [ ! -e "$system/etc/custodian/pin" ] || fail "$(cat "$work/said")"

echo "making a node on a TPM"
passphrase='six random words would stand here'
start_swtpm inside
inside sh -c 'for name in tpm0 tpmrm0; do mknod -m 0660 /dev/$name c 1 3 && chgrp tss /dev/$name; done'
refused 'needs 16 characters' init "${node_flags[@]}" --tpm <<<short
as_root custodian init "${node_flags[@]}" --tpm <<<"$passphrase" >"$work/node-card.json" 2>"$work/init" || fail "$(cat "$work/init")"
as_root custodian init "${node_flags[@]}" --tpm </dev/null 2>/dev/null | cmp - "$work/node-card.json"
[ "$(stat -c '%u %a' "$system/etc/custodian/pin")" = "0 600" ] || fail "others can read the PIN"
write_servers
install -m 0644 "$work/servers.json" "$system/etc/custodian/"
inside systemd-analyze verify custodian.service
inside systemctl enable --now custodian 2>/dev/null
until_true is_ready
in_sandbox sh -c 'exec 3<>/dev/tpmrm0 && [ -c /dev/tpmrm0 ] && [ ! -e /dev/tpm0 ]' || fail "the sandbox has the wrong devices"
property DeviceAllow | grep -q '^/dev/tpmrm0 rw' || fail "the service may not open the device"
inside custody dev-token --dir /root/issuer --set /root/custodians.json --subject anna --out '/root/{node_id}.jwt' >/dev/null
printf 'four words make sense' | inside env XDG_STATE_HOME=/root/anna custody enroll "${client[@]}" --key /root/private.key

echo "rotating a key with a clone file that only root can read"
take_clone() { inside sh -c 'install -m 0600 /var/lib/custodian/tpm-clone-* /root/clone.json && rm /var/lib/custodian/tpm-clone-*'; }
take_clone
refused 'there is no file /root/other.json' keys rotate --purpose wrap --clone /root/other.json
inside ln -s /root/clone.json /var/lib/custodian/link.json
refused 'symbolic links' keys rotate --purpose wrap --clone /var/lib/custodian/link.json <<<"$passphrase"
as_root custodian keys rotate --purpose wrap --clone=clone.json <<<"$passphrase" >"$work/said" 2>&1 || fail "$(cat "$work/said")"
take_clone
inside sh -c '! ls -d /run/custodian.* 2>/dev/null' || fail "a copy of the clone file or the PIN is left"

echo "starting without the file of the PIN"
mv "$system/etc/custodian/pin" "$work/pin"
refused 'no PIN for the HSM' init "${node_flags[@]}" --tpm </dev/null
[ ! -e "$system/etc/custodian/pin" ] || fail "init drew a PIN for keys that have another"
echo "CUSTODIAN_PIN=$(cat "$work/pin")" >>"$system/etc/default/custodian"
inside systemctl restart custodian
until_true is_ready

echo "purging the package of a node on a TPM, and installing it again"
inside dpkg --purge custodian >"$work/said" 2>&1
grep -q 'stay in the TPM' "$work/said" || fail "purging does not mention the keys in the TPM"
[ -z "$(dead_links)" ] || fail "purging the package left dead links: $(dead_links)"
inside dpkg -i /root/custodian.deb >/dev/null
inside systemctl enable --now custodian 2>/dev/null
until_true is_ready
property DeviceAllow | grep -q '^/dev/tpmrm0 rw' || fail "the service has lost its TPM"

echo "losing the machine with its TPM, and restoring the node on another"
inside custodian backup --to /var/backups/custodian/last.db >/dev/null
cp "$system/var/backups/custodian/last.db" "$system/etc/custodian/node.json" "$work/"
lose_machine
inside systemctl stop swtpm
start_swtpm inside
install -m 0644 "$work/node.json" "$work/servers.json" "$system/etc/custodian/"
cp "$work/last.db" "$system/var/backups/custodian/"
inside chown custodian /var/backups/custodian/last.db
refused 'the passphrase does not open' keys import --clone /root/clone.json <<<'another passphrase'
timeout 2m /usr/bin/python3 "$here/../python/at_terminal.py" "$passphrase" nsenter -t "$init" -m -p -n -i -u -C \
  custodian keys import --clone /root/clone.json >"$work/said" || fail "$(cat "$work/said")"
cat "$work/said"
[ "$(stat -c '%u %a' "$system/etc/custodian/pin")" = "0 600" ] || fail "others can read the PIN"
! cmp -s "$work/pin" "$system/etc/custodian/pin" || fail "the new machine has the former PIN"
restore=(restore --from /var/backups/custodian/last.db)
refused 'add --accept' "${restore[@]}" </dev/null
inside custodian "${restore[@]}" --accept "$(sed -n 's/.*add --accept "\(.*\)".*/\1/p' "$work/said")" >/dev/null
inside systemctl enable --now custodian 2>/dev/null
until_true is_ready
printf 'four words make sense' | inside env XDG_STATE_HOME=/root/anna custody recover "${client[@]}" --out /root/from-tpm.key
cmp "$system/root/private.key" "$system/root/from-tpm.key"
echo "the packages work"
