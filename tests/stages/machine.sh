#!/usr/bin/env bash
# tests/stages/machine.sh PACKAGE: follows docs/operators/custodian.md with the node's Debian package, in a virtual machine whose kernel
# has a TPM. Then it recovers a key, cuts the power, and recovers the key again. The set's other two nodes and custody run on this host.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=../lib/virtual-machine.sh
. "$here/../lib/virtual-machine.sh"
# shellcheck source=../lib/operators-pages.sh
. "$here/../lib/operators-pages.sh"
need_root
[ "$(dpkg --print-architecture)" = amd64 ] || { echo "the machine runs this host's package, so the host must be x86-64" && exit 77; }
package=$(realpath "${1:?name the Debian package of the node}")
mapfile -t missing < <(lacking "${vm_packages[@]}" curl:curl /usr/bin/python3:python3)
install_prerequisites "${missing[@]}"

work=$(mktemp -d)
vm="$work/vm"
passphrase='six random words would stand here'
secret='four words make sense'

end() {
  local status=$?
  trap '' HUP INT TERM
  cut_power
  for name in node1 node2; do stop_server "$work/$name" TERM; done
  [ "$status" -eq 0 ] || print_console >&2
  rm -rf --one-file-system "$work"
}
trap end EXIT
trap 'exit 129' HUP
trap 'exit 130' INT
trap 'exit 143' TERM
cd "$work"

step() { echo "$((SECONDS / 60)) min $((SECONDS % 60)) s: $1"; }
quietly() { "$@" >said 2>&1 || fail "$*"$'\n'"$(tail -n 20 said)"; }
expect_said() { grep -q -- "$1" said || fail "not '$1': $(cat said)"; }

# follow HEADING N [EDIT]: types a block of the page at the machine's terminal. EDIT is a sed command for the block.
# "set -e" ignores a failure before "&&", so each line checks its own status.
follow() {
  quietly timeout --foreground 10m /usr/bin/python3 "$here/../python/at_terminal.py" "$passphrase" \
    ssh -F "$vm/ssh_config" -t machine "$(block custodian "$1" "$2" | sed "${3:-}" | sed '/&&$/!s/$/ || exit/')"
}
# follow_here PAGE HEADING N: runs a block on the operator's own computer.
follow_here() { eval "$(block "$@")" || fail "block $3 of '$2' in $1.md"; }

# The programs on this host come from the package too.
custody() { timeout --foreground 5m unpacked/usr/bin/custody "$@"; }
custodian="$work/unpacked/usr/lib/custodian/custodian"
# A node that has just started on an emulated processor can take longer than the usual time limit.
export CUSTODY_TIMEOUT=60 XDG_STATE_HOME="$work/desk"
# The machine has no network, so the issuer's keys come from a file.
login=(CUSTODIAN_ISSUERS__0__{ISSUER=https://login.example,JWKS_FILE=jwks.json,ACCESS_TOKENS=true})

make_machine() {
  local root="$vm/root" issued="$vm/root/etc/letsencrypt/live/keys.birch.example"
  make_vm_root
  cache_recommended "$root" "$package"
  cp "$package" "$root/root/"
  install_certbot "$root"
  mkdir -p "$issued"
  openssl req -x509 -CA ca.pem -CAkey ca.key -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 60 -subj /CN=keys.birch.example \
    -addext subjectAltName=DNS:keys.birch.example,IP:127.0.0.1 -addext basicConstraints=critical,CA:FALSE \
    -keyout "$issued/privkey.pem" -out "$issued/fullchain.pem" 2>/dev/null
  install -m 0644 ca.pem "$root/etc/ssl/"
  install -D -m 0644 -t "$root/etc/custodian" issuer/jwks.json
  # With W^X, .NET changes its mappings for each method that it compiles, which is slow in an emulator.
  # Even without it, "custodian status" can need more than the usual 10 s for its handshake with the node.
  printf '%s\n' "${login[@]}" DOTNET_EnableWriteXorExecute=0 CUSTODIAN_LIMITS__HANDSHAKE_S=120 >"$root/etc/default/custodian"
  make_disk
}

# make_node NAME: makes a node on this host, with SoftHSM.
make_node() {
  local address="127.0.0.1:${port[$1]}"
  mkdir -p "$1/tokens"
  echo "directories.tokendir = $work/$1/tokens" >"$1/softhsm2.conf"
  cp issuer/jwks.json "$1/"
  SOFTHSM2_CONF="$work/$1/softhsm2.conf" timeout --foreground 5m "$custodian" init --config "$1/node.json" --make-token --set acme \
    --node-id "$1.acme.example" --region "$1" --operator "$1" --listen "$address" --address "https://$address" \
    --ca "$work/ca.pem" --tls-certificate "$work/tls.pem" --tls-key "$work/tls.key" >"$1.json" 2>said || fail "$(cat said)"
}
start_node() {
  cp deployment/current/servers.json "$1/"
  start_server "$work/$1" env "${login[@]}" SOFTHSM2_CONF="$work/$1/softhsm2.conf" \
    timeout --foreground --kill-after 1m 2h "$custodian" serve --config "$work/$1/node.json"
}
# await_node FOLDER PORT: waits for the node at this port, while the server of the folder runs.
await_node() { await_server "$1" "the node at port $2" is_ready "$2"; }
is_ready() { [ "$(curl --silent --noproxy '*' --max-time 30 --cacert ca.pem "https://127.0.0.1:$1/readyz")" = ready ]; }

# on_device NAME COMMAND...: runs custody as the one user, with a new login.
on_device() {
  local set=(--set deployment/current/published/custodians.json)
  custody dev-token --dir issuer "${set[@]}" --subject anna --out '{node_id}.jwt' >/dev/null
  XDG_STATE_HOME="$work/$1" custody "${@:2}" "${set[@]}" --tokens '{node_id}.jwt'
}
# try_secret DEVICE SECRET
try_secret() { printf %s "$2" | on_device "$1" recover --out "$1.key" --secret-stdin; }
recover() {
  quietly try_secret "$1" "$secret"
  cmp private.key "$1.key"
}

# One of the service's processes must have a file open whose device number is that of the kernel's TPM.
expect_kernels_tpm() {
  local process
  for process in $(inside cat /sys/fs/cgroup/system.slice/custodian.service/cgroup.procs); do
    inside sh -c "stat -L -c %Hr:%Lr /proc/$process/fd/* 2>/dev/null | grep -qxFf /sys/class/tpmrm/tpmrm0/dev" && return
  done
  fail "the node does not have /dev/tpmrm0 open"
}

step "making the machine's disk"
dpkg-deb --extract "$package" unpacked
make_loopback_certificate "$work"
quietly custody dev-issuer --dir issuer --issuer https://login.example
make_machine

step "booting"
first=$(free_ports)
declare -A port=([ssh]=$first [birch]=$((first + 1)) [node1]=$((first + 2)) [node2]=$((first + 3)))
connect_vm "${port[ssh]}" "${port[birch]}" "${port[node1]}" "${port[node2]}"
power_on

step "installing the package, and making the node"
follow Join 1 "s#--tpm#& --address https://127.0.0.1:${port[birch]} --ca /etc/ssl/ca.pem#"
follow_here custodian Join 2

step "joining a set of three nodes"
scp machine:card.json .
make_node node1
make_node node2
cat >deployment.json <<'JSON'
{ "login": { "issuer": "https://login.example", "client_id": "custodian" }, "nodes": ["node1.json", "node2.json", "card.json"] }
JSON
quietly custody deployment make deployment.json --out deployment
start_node node1
start_node node2
scp deployment/current/servers.json machine:
follow Join 3
follow Join 4
await_node "$vm/qemu" "${port[birch]}"
for name in node1 node2; do await_node "$work/$name" "${port[$name]}"; done
expect_kernels_tpm

step "enrolling a key, and making a backup"
head -c 1000 /dev/urandom >private.key
printf %s "$secret" | quietly on_device laptop enroll --key private.key --secret-stdin
quietly inside systemctl start custodian-backup
follow_here backup 'Copy them off the machine' 1

step "recovering the key while another node is down"
stop_server "$work/node1" TERM
recover phone

step "cutting the power right after a wrong secret"
! try_secret thief 'a guess at the secret' >said 2>&1 || fail "a wrong secret gave the key"
cut_power
expect_said 'wrong secret.* 9 attempts left'
! try_secret tablet "$secret" >said 2>&1 || fail "the key comes back without the machine, so the recoveries here show nothing"
expect_said '2 custodians are needed and 1 did'

step "booting, and recovering the key again"
power_on
await_node "$vm/qemu" "${port[birch]}"
expect_kernels_tpm
quietly on_device laptop status
expect_said 'keys.birch.example.* 9 attempts left'
recover tablet

step "doing the yearly check, whose commands share the TPM with the node"
scp tpm-clone-*.json machine:clone.json
scp birch-*.db machine:/var/backups/custodian/copy.db
follow 'Once a year' 1
expect_said '^passed'
step "the node works on a kernel's TPM, also after a power cut"
