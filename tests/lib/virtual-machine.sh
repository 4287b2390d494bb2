# Sourced by tests/stages/machine.sh: a machine with Debian 13 in QEMU, whose TPM 2.0 is swtpm. QEMU emulates the processor, so it needs
# no KVM. The caller sets vm to a folder for the machine's files.
# shellcheck shell=bash disable=SC2034,SC2154
# shellcheck source=clean-root.sh
. "$(dirname "${BASH_SOURCE[0]}")/clean-root.sh"
# shellcheck source=../../deploy/lib/loopback.sh
. "$(dirname "${BASH_SOURCE[0]}")/../../deploy/lib/loopback.sh"

vm_packages=(debootstrap:debootstrap mke2fs:e2fsprogs qemu-img:qemu-utils qemu-system-x86_64:qemu-system-x86 ssh:openssh-client swtpm:swtpm)

# Makes the machine's files in $vm/root. The caller can change them until make_disk.
make_vm_root() {
  local root="$vm/root" log
  mkdir -p "$vm"
  debian_release=trixie make_root "$root" linux-image-amd64 systemd-sysv udev dbus openssh-server ca-certificates
  ssh-keygen -q -t ed25519 -N '' -f "$vm/key"
  install -D -m 0600 "$vm/key.pub" "$root/root/.ssh/authorized_keys"
  echo '/dev/vda / ext4 defaults 0 1' >"$root/etc/fstab"
  # QEMU forwards ports to this address. The machine gets no gateway.
  printf '[Match]\nName=e*\n[Network]\nAddress=10.0.2.15/24\nLinkLocalAddressing=no\n' >"$root/etc/systemd/network/lan.network"
  log=$(chroot "$root" systemctl enable systemd-networkd 2>&1) || fail "$log"
}

make_disk() {
  cp "$vm"/root/boot/vmlinuz-* "$vm/kernel"
  cp "$vm"/root/boot/initrd.img-* "$vm/initrd"
  mke2fs -q -t ext4 -d "$vm/root" "$vm/base.img" 8G >/dev/null
  rm -rf --one-file-system "$vm/root"
  qemu-img create -q -f qcow2 -F raw -b base.img "$vm/disk.qcow2"
}

# connect_vm SSH_PORT SERVED_PORT HOST_PORT...: chooses the machine's only connections, all on this host's loopback. The host reaches the
# machine at the first two ports, and the machine reaches the host at the others.
connect_vm() {
  forwards="hostfwd=tcp:127.0.0.1:$1-:22,hostfwd=tcp:127.0.0.1:$2-:$2"
  host_ports=("${@:3}")
  cat >"$vm/ssh_config" <<CONFIG
HostName 127.0.0.1
Port $1
User root
IdentityFile $vm/key
IdentitiesOnly yes
StrictHostKeyChecking no
UserKnownHostsFile /dev/null
BatchMode yes
ConnectTimeout 20
LogLevel ERROR
ControlPath $vm/ssh/socket
CONFIG
}

# With every host name, these two reach the machine, so a page's commands work unchanged. Without --foreground, Ctrl-C would not end them.
ssh() { timeout --foreground 5m ssh -F "$vm/ssh_config" "$@"; }
scp() { timeout --foreground 5m scp -F "$vm/ssh_config" "$@"; }
inside() { ssh -n machine "${*@Q}"; }

# start_server FOLDER COMMAND...: starts a program as await_server and stop_server expect it.
start_server() {
  mkdir -p "$1"
  "${@:2}" </dev/null >>"$1/log" 2>&1 &
  echo $! >"$1/pid"
}

power_on() {
  rm -f "$vm"/{tpm,ssh}/socket
  start_server "$vm/tpm" swtpm socket --tpm2 --tpmstate "dir=$vm/tpm" --ctrl "type=unixio,path=$vm/tpm/socket"
  await_server "$vm/tpm" swtpm test -S "$vm/tpm/socket"
  # On a processor below x86-64-v3, .NET compiles all code at each start, which takes minutes in an emulator.
  # With restrict=on, QEMU drops all that the machine sends, except over the forwarded ports.
  start_server "$vm/qemu" qemu-system-x86_64 -nodefaults -machine q35 -accel tcg -cpu max -m 2048 -display none -no-reboot \
    -kernel "$vm/kernel" -initrd "$vm/initrd" -drive "file=$vm/disk.qcow2,if=virtio" -device virtio-rng-pci -serial stdio \
    -append 'root=/dev/vda ro panic=1 mitigations=off quiet console=ttyS0 systemd.journald.forward_to_console=1' \
    -chardev "socket,id=chip,path=$vm/tpm/socket" -tpmdev emulator,id=tpm,chardev=chip -device tpm-crb,tpmdev=tpm \
    -netdev "user,id=lan,restrict=on,$forwards" -device virtio-net-pci,netdev=lan,romfile=
  await_server "$vm/qemu" "the machine" accepts_login
  open_tunnel
}
accepts_login() { inside true 2>/dev/null; }

# All later commands share this connection, because a login takes seconds on an emulated processor.
open_tunnel() {
  local port options=(-F "$vm/ssh_config" -M -N -o ExitOnForwardFailure=yes)
  for port in "${host_ports[@]}"; do options+=(-R "127.0.0.1:$port:127.0.0.1:$port"); done
  start_server "$vm/ssh" "$(type -P ssh)" "${options[@]}" machine
  await_server "$vm/ssh" "the tunnel" test -S "$vm/ssh/socket"
}

# The TPM gets no orderly shutdown. The disk loses the kernel's cache, and each new cluster of the qcow2 file that was not flushed.
cut_power() {
  local part
  for part in tpm qemu ssh; do stop_server "$vm/$part" KILL; done
}

print_console() {
  [ -e "$vm/qemu/log" ] || return 0
  echo "the end of the machine's console:"
  tail -n 30 "$vm/qemu/log" | sed 's/\x1b\[[0-9;]*m//g' | tr -d '\r\033'
}
