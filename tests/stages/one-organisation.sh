#!/usr/bin/env bash
# tests/stages/one-organisation.sh FOLDER: runs the commands of docs/operators/install.md, with the four Debian packages in the folder.
# Six clean systems run under systemd, and share a network that has only loopback. Then a person keeps a key and a document there.
# In custodians-life.sh, an independent custodian joins and leaves. On each node, swtpm stands in for the TPM's device.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=../lib/clean-root.sh
. "$here/../lib/clean-root.sh"
# shellcheck source=../lib/operators-pages.sh
. "$here/../lib/operators-pages.sh"
need_root
mapfile -t missing < <(lacking debootstrap:debootstrap systemd-nspawn:systemd-container openssl:openssl)
need_packages "${missing[@]}"

machines=(admin node-1 node-2 node-3 vault app)
work=$(mktemp -d)
processes=() groups=()
declare -A init address container

halt() {
  [ ${#processes[@]} -eq 0 ] || kill -TERM "${processes[@]}" 2>/dev/null || true
  [ ${#container[@]} -eq 0 ] || kill -TERM "${container[@]}" 2>/dev/null || true
  wait
  [ ${#groups[@]} -eq 0 ] || find "${groups[@]}" -depth -type d -exec rmdir {} + || true
  rm -rf "$work"
}
trap halt EXIT

on() { nsenter -t "${init[$1]}" -m -p -n -i -u -C -w env -i -C /root HOME=/root PATH=/usr/local/bin:/usr/sbin:/usr/bin "${@:2}"; }

host_of() { case $1 in birch | fir) echo "keys.$1.example" ;; *) echo "$1.acme.example" ;; esac; }

run_block() {
  on admin bash -euc "$(block install '' "$1" | sed "${2:-}")" </dev/null >"$work/said" 2>&1 || { tail -n 30 "$work/said" >&2; return 1; }
}

# type_on MACHINE COMMANDS: runs commands at a terminal, where the operator answers their questions.
passphrase='six random words would stand here'
type_on() {
  export -f on
  timeout 5m /usr/bin/python3 "$here/../python/at_terminal.py" "$passphrase" \
    bash -c "$(declare -p init); on $1 bash -euc \"\$0\"" "$2" >"$work/said" || { echo "$2" >&2; tail -n 30 "$work/said" >&2; return 1; }
}

# Each systemd needs a control group of its own. These are below the groups of this script.
own_groups() {
  sed -n 's#^[0-9]*:name=systemd:#/sys/fs/cgroup/systemd#p' /proc/self/cgroup
  sed -n "s#^0::#$(findmnt -fn -t cgroup2 -o TARGET)#p" /proc/self/cgroup
}

boot() {
  local machine=$1 network=--private-network own
  [ "$machine" = admin ] || network=--network-namespace-path=/proc/${init[admin]}/ns/net
  mapfile -t own < <(own_groups | sed "s#\$#/custodian-$$-$machine#")
  [ -d "${own[0]}" ] || groups+=("${own[@]}")
  mkdir -p "${own[@]}"
  (
    for group in "${own[@]}"; do echo "$BASHPID" >"$group/cgroup.procs"; done
    exec systemd-nspawn -D "$work/$machine" -M "custodian-$$-$machine" --hostname "$(host_of "$machine")" --boot "$network" \
      --register=no --keep-unit --link-journal=no --console=pipe
  ) </dev/null >"$work/$machine.log" 2>&1 &
  container[$machine]=$!
  until_true pgrep -P $! -x systemd
  init[$machine]=$(pgrep -P $! -x systemd)
  until_true on "$machine" systemctl is-system-running --wait
}

# What the page takes for granted: names, a login by ssh, and certbot with the certificates of a trusted authority.
prepare() {
  local root="$work/base" number=10 machine
  make_root "$root" systemd systemd-sysv adduser ca-certificates curl openssh-server openssl sudo rsync nginx swtpm "$(icu_package)" libssl3
  cache_recommended "$root" "$1"/custodian_*.deb
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 90 -subj /CN=authority \
    -keyout "$work/ca.key" -out "$root/usr/local/share/ca-certificates/authority.crt" 2>/dev/null
  chroot "$root" sh -ec 'update-ca-certificates; systemctl disable nginx; ssh-keygen -q -t ed25519 -N "" -f /root/.ssh/id_ed25519
    cp /root/.ssh/id_ed25519.pub /root/.ssh/authorized_keys; echo "* $(cat /etc/ssh/ssh_host_ed25519_key.pub)" >/root/.ssh/known_hosts' >/dev/null 2>&1
  install_certbot "$root"
  echo '127.0.0.1 localhost' >"$root/etc/hosts"
  for machine in "${machines[@]}" birch fir; do
    address[$machine]=127.0.0.$((number++))
    echo "${address[$machine]} $(host_of "$machine")" >>"$root/etc/hosts"
  done
  echo "${address[app]} login.acme.example" >>"$root/etc/hosts"
  for machine in "${machines[@]}"; do make_machine "$machine"; done
}

make_machine() {
  cp -a "$work/base" "$work/$1"
  issue_certificate "$1" "$(host_of "$1")"
  # The machines share one network, so each listens on its own address.
  echo "ListenAddress ${address[$1]}" >"$work/$1/etc/ssh/sshd_config.d/own.conf"
  echo "CUSTODIAN_LISTEN=${address[$1]}:8443" >"$work/$1/etc/default/custodian"
}

issue_certificate() {
  local folder="$work/$1/etc/letsencrypt/live/$2"
  mkdir -p "$folder"
  openssl req -x509 -CA "$work/base/usr/local/share/ca-certificates/authority.crt" -CAkey "$work/ca.key" -newkey ec \
    -pkeyopt ec_paramgen_curve:P-256 -nodes -days 60 -subj "/CN=$2" -addext "subjectAltName=DNS:$2" \
    -addext basicConstraints=critical,CA:FALSE -keyout "$folder/privkey.pem" -out "$folder/fullchain.pem" 2>/dev/null
}

# The provider runs outside the systems, but on their loopback. The app's nginx gives it TLS.
start_provider() {
  CLIENTS='{}' RESOURCE_INDICATORS=off ISSUER=https://login.acme.example APP=https://app.acme.example/ \
    nsenter -t "${init[admin]}" -n node "$here/../providers/oidc-provider/provider.mjs" >"$work/provider" 2>"$work/provider.log" &
  processes+=($!)
  until_true grep -q '^http:' "$work/provider"
  issue_certificate app login.acme.example
  cat >"$work/app/etc/nginx/conf.d/login.conf" <<CONF
server {
  listen 443 ssl;
  server_name login.acme.example;
  ssl_certificate /etc/letsencrypt/live/login.acme.example/fullchain.pem;
  ssl_certificate_key /etc/letsencrypt/live/login.acme.example/privkey.pem;
  location / {
    proxy_pass $(grep '^http:' "$work/provider");
    proxy_set_header Host \$host;
    proxy_set_header X-Forwarded-Proto https;
  }
}
CONF
  on app systemctl start nginx
}

# finds TEXT: the check fails, and one of its wrong parts has this text.
finds() { ! on admin custody deployment check /srv/custodian >"$work/found" && grep -q "WRONG.*$1" "$work/found"; }
expect_finding() { until_true finds "$1" || fail "the check does not say '$1': $(cat "$work/found")"; }

echo "making six clean systems"
prepare "$1"
cp "$1"/*.deb "$work/admin/root/"
for machine in "${machines[@]}"; do boot "$machine"; done
start_provider

echo "following the page"
block install '' 1 json >"$work/admin/root/deployment.json"
for step in 1 2; do run_block $step; done
for n in 1 2 3; do start_swtpm on "node-$n"; done
type_on admin "$(block install '' 3)"
run_block 4
run_block 5
fingerprint=$(grep -oE '\b([0-9A-Z]{4}[- ]){4}[0-9A-Z]{4}\b' "$work/said" | head -n 1)
run_block 6
until_true run_block 7 || true
run_block 7
cat "$work/said"
! grep -q unsure "$work/said" || fail "the check is unsure of something"
commands=$(for step in 1 3 4 5 6 7; do block install '' $step; done | wc -l)
[ "$commands" -le 15 ] || fail "the page has $commands lines of commands, apart from certificates"

echo "keeping a key and a document, and getting both on a new device"
# custody opens this browser, which logs in as anna.
cat >"$work/admin/usr/local/bin/xdg-open" <<'SH'
#!/bin/sh
jar=$(mktemp)
go() { curl -fsSL -b "$jar" -c "$jar" -o /dev/null -w '%{url_effective}' "$@"; }
go -d prompt=consent "$(go -d 'prompt=login&login=anna&password=any' "$(go "$1")")"
SH
chmod +x "$work/admin/usr/local/bin/xdg-open"
device() { on admin env DISPLAY=:0 XDG_STATE_HOME="/root/$1" custody "${@:2}"; }
on admin openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out key.pem
for name in first second; do
  device $name setup https://app.acme.example/setup/custodians.json --fingerprint "$fingerprint"
done
printf 'four words make sense' | device first enroll key.pem --secret-stdin
echo 1990-04-17 | device first vault put - --name born --root key.pem
printf 'four words make sense' | device second recover again.pem --secret-stdin
[ "$(device second vault get born --root again.pem)" = 1990-04-17 ] || fail "the new device does not read the document"

echo "trying each clone file"
for n in 1 2 3; do
  [ -z "$(find "$work/node-$n/var/lib/custodian" -name 'tpm-clone-*')" ] || fail "the clone file is still on node-$n"
  cp "$work/admin/root/node-$n"/tpm-clone-*.json "$work/node-$n/root/clone.json"
  on "node-$n" custodian keys import --clone clone.json <<<"$passphrase" >"$work/said" 2>&1 || fail "$(cat "$work/said")"
done

# shellcheck source=custodians-life.sh
. "$here/custodians-life.sh"

echo "checking a deployment with mistakes"
echo >>"$work/app/srv/custodian/current/site/public/index.html"
expect_finding 'index.html has other bytes'
sed -i 's#login.acme.example"#login.acme.example/"#; s#app.acme.example#www.acme.example#' "$work/node-2/etc/custodian/servers.json"
on node-2 systemctl restart custodian
expect_finding 'it does not take https://login.acme.example;'
expect_finding 'it does not let https://app.acme.example in'
on node-3 systemctl stop custodian
expect_finding 'not reached'
echo "the pages work, and the installation has $commands lines of commands"
