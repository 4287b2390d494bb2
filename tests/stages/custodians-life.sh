# Sourced by one-organisation.sh, whose deployment is running. The custodian Birch joins it, has every mishap of the operators' pages, and
# hands over to Fir, who leaves. Commands come from those pages. This script does only what they say in words, such as copying a file.
# shellcheck shell=bash disable=SC2154

node=birch
desk="$work/admin/root"
recoveries=0

# follow MACHINE PAGE HEADING N [EDIT]: types a block with the present custodian's names. EDIT is a sed command for other example values.
# "set -e" ignores a failure before "&&", so each line checks its own status.
follow() {
  type_on "$1" "$(block "$2" "$3" "$4" | sed "s/birch/$node/g; s/Birch/${node^}/g; ${5:-}" | sed '/&&$/!s/$/ || exit/')"
}
expect_said() { grep -q -- "$1" "$work/said" || fail "not '$1': $(cat "$work/said")"; }
await_ready() { until_true on "$1" "${2:-custodian}" status || on "$1" "${2:-custodian}" status; }

new_machine() {
  if [ -n "${container[$node]:-}" ]; then
    kill -TERM "${container[$node]}"
    wait "${container[$node]}" || true
    rm -rf "${work:?}/$node"
  fi
  make_machine "$node"
  cp "$desk"/custodian_*.deb "$work/$node/root/"
  boot "$node"
  follow "$node" custodian Join 1 '/custodian init/d'
  start_swtpm on "$node"
}

take_clone() { follow admin custodian Join 2; }
newest() { printf '%s\n' "$@" | sort -V | tail -n 1; }
bring_clone() { install -m 0600 "$(newest "$desk"/tpm-clone-*)" "$work/$node/root/clone.json"; }
bring_backup() { cp "$(newest "$desk/$node"-*.db)" "$work/$node/var/backups/custodian/copy.db"; }
back_up() {
  follow "$node" backup 'Daily backups' 1
  follow admin backup 'Copy them off the machine' 1
  cp "$work/$node"/etc/custodian/{node,servers}.json "$desk/"
}

# The service makes the deployment again, and restarts its own servers.
waiver=
publish() {
  run_block 5 "s/deployment make/& $waiver/"
  fingerprint=$(grep -oE '\b([0-9A-Z]{4}[- ]){4}[0-9A-Z]{4}\b' "$work/said" | head -n 1)
  follow admin install '5. Start' 1 's/enable --now/restart/'
}
send_card_and_start() {
  cp "$work/$node/root/card.json" "$desk/custodian.json"
  publish
  cp "$work/admin/srv/custodian/current/servers.json" "$work/$node/root/"
  follow "$node" custodian Join 3
  follow "$node" custodian Join 4
  for machine in "$node" node-1 node-2 node-3; do await_ready "$machine"; done
}

new_device() {
  phone="phone-$((++recoveries))"
  device "$phone" setup https://app.acme.example/setup/custodians.json --fingerprint "$fingerprint" >"$work/said" 2>&1 ||
    fail "$(cat "$work/said")"
}
recover() {
  new_device
  printf 'four words make sense' | device "$phone" recover "$phone.pem" --secret-stdin
  cmp "$desk/key.pem" "$desk/$phone.pem"
}
renew() {
  new_device
  printf 'four words make sense' | device "$phone" renew --secret-stdin
}
# The key needs three of four nodes. So without node-1, it needs the custodian's.
recover_with_the_custodian() {
  await_ready "$node"
  on node-1 systemctl stop custodian
  recover
  on node-1 systemctl start custodian
  await_ready node-1
}

restore_on_a_new_machine() {
  new_machine
  install -m 0644 "$desk"/{node,servers}.json "$work/$node/etc/custodian/"
  bring_clone
  follow "$node" hsm "If a node's machine is lost" 1
  bring_backup
  follow "$node" backup 'Restore a node' 1
}

# replace_all_keys PASSPHRASE
replace_all_keys() {
  bring_clone
  NEW_PASSPHRASE=$1 follow "$node" hsm 'Replace all keys' 1
  take_clone
  bring_clone
  ! on "$node" custodian keys import --clone clone.json <<<"$passphrase" >"$work/said" 2>&1 || fail "the former passphrase opens the file"
  expect_said 'the passphrase does not open'
  passphrase=$1
  send_card_and_start
}

is_resealed() { follow "$node" hsm 'New keys' 2 && grep -q "newest.*the node's secrets" "$work/said"; }
# retire PURPOSE VERSION. The test does not wait 16 minutes: it moves the keys' times of first use back.
retire() {
  /usr/bin/python3 -c 'import sqlite3, sys; sqlite3.connect(sys.argv[1]).executescript(sys.argv[2])' \
    "$work/$node/var/lib/custodian/custodian.db" 'UPDATE key_uses SET first_ms = first_ms - 3600000'
  bring_clone
  until_true follow "$node" hsm 'New keys' 3 "s/seal --version 1/$1 --version $2/" || fail "$(cat "$work/said")"
  take_clone
}

echo "joining as an independent custodian"
new_machine
follow birch custodian Join 1 '/custodian init/!d'
take_clone
sed -i 's#"node-3/card.json"#&, "custodian.json"#' "$desk/deployment.json"
send_card_and_start
renew
on birch systemctl stop custodian
on node-1 systemctl stop custodian
! printf 'four words make sense' | device "$phone" recover two.pem --secret-stdin || fail "two nodes are enough, so no check below counts"
on birch systemctl start custodian
recover_with_the_custodian

echo "letting the timer make a backup, and testing the copies"
on birch systemctl is-active --quiet custodian-backup.timer || fail "a new node makes no backups"
on vault systemctl is-active --quiet custodian-vault-backup.timer || fail "a new vault makes no backups"
on vault grep -q max_age_days /etc/custodian-vault/vault.json || fail "a new vault would not miss its backups"
printf '[Timer]\nOnActiveSec=1\nAccuracySec=1\nRandomizedDelaySec=0\n' |
  install -D -m 0644 /dev/stdin "$work/birch/etc/systemd/system/custodian-backup.timer.d/now.conf"
on birch sh -c 'systemctl daemon-reload && systemctl restart custodian-backup.timer'
until_true on birch test -f /var/backups/custodian/scheduled/newest || fail "$(on birch journalctl -u custodian-backup)"
on birch touch -d '3 days ago' /var/backups/custodian/scheduled/newest
! follow admin backup 'Copy them off the machine' 1 2>/dev/null || fail "a stale backup was copied under today's date"
back_up
bring_clone
bring_backup
follow birch custodian 'Once a year' 1
follow birch backup 'Back up a node' 1
follow birch runbook 'Runbook and monitoring' 1 's/journalctl/& --no-pager/'
follow birch audit-log 'The keys' 1
recover_with_the_custodian

echo "losing the machine"
restore_on_a_new_machine
follow birch backup 'Restore a node' 2
recover_with_the_custodian

echo "rotating a key"
bring_clone
follow birch hsm 'New keys' 1
take_clone
until_true is_resealed
back_up
retire seal 1
recover_with_the_custodian

echo "recovering from a break-in"
restore_on_a_new_machine
replace_all_keys 'words that the intruder never saw'
recover_with_the_custodian

echo "handing over"
follow birch custodians-leave 'Hand over' 1
node=fir
new_machine
cp "$work/birch/root/data.tar" "$work/fir/root/"
install -m 0644 "$work"/birch/etc/custodian/{node,servers}.json "$work/fir/etc/custodian/"
bring_clone
follow fir custodians-leave 'Hand over' 2
on fir chown -R root: /var/lib/custodian
! on fir custodian status >"$work/said" 2>&1 || fail "the node's user reads root's folder"
expect_said "chown -R custodian: /var/lib/custodian"
on fir chown -R custodian: /var/lib/custodian
replace_all_keys 'words that the leaver never saw'
until_true is_resealed
recover_with_the_custodian

echo "retiring all of the leaver's keys"
renew
back_up
for key in audit/1 audit/2 wrap/1 wrap/2 seal/2 seal/3; do retire "${key%/*}" "${key#*/}"; done
recover_with_the_custodian

echo "restoring the vault"
follow vault backup 'Daily backups' 1 's/custodian-backup/custodian-vault-backup/'
follow vault backup 'Back up a vault' 1
follow vault backup 'Restore a vault' 1
follow vault backup 'Restore a vault' 2
await_ready vault custodian-vault

echo "restoring node and vault as after damage to their logs"
on fir systemctl stop custodian
follow fir backup 'Damaged audit log' 1
on fir systemctl start custodian
on vault systemctl stop custodian-vault
follow vault backup 'Damaged audit log' 2
on vault systemctl start custodian-vault
await_ready vault custodian-vault
recover_with_the_custodian
[ "$(device "$phone" vault get born --root "$phone.pem")" = 1990-04-17 ] || fail "the restored vault lacks the document"

echo "leaving"
# No other custodian joins, so a recovery will need all three nodes that remain.
waiver='--allow no_spare_node'
sed -i 's#"set": {#& "retired": ["keys.birch.example"],#' "$desk/deployment.json"
send_card_and_start
recover_with_the_custodian
on fir custodian status >"$work/said"
expect_said 'do not close this node yet'
renew
on fir custodian status >"$work/said"
expect_said 'this node may close'
follow fir custodians-leave 'Close it' 1
sed -i 's#"retired"#"gone"#' "$desk/deployment.json"
publish
until_true run_block 7 || run_block 7
recover
