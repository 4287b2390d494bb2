#!/usr/bin/env bash
# tests/stages/fresh-machine.sh trials|tests: runs commands of the README in a bootstrapped Debian that has only the .NET SDK and Node.js.
# The trials are the quick start and the demo. The variable debian_release names Debian's release; the default is that of this machine.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=$(cd "$here/../.." && pwd)
# shellcheck source=../lib/clean-root.sh
. "$here/../lib/clean-root.sh"

case ${1:-} in
  trials | tests) ;;
  *) fail "name trials or tests" ;;
esac
need_root
need_sdk
mapfile -t missing < <(lacking debootstrap:debootstrap git:git)
need_packages "${missing[@]}"
need_node
[ "$(node --print process.config.variables.node_shared)" = false ] ||
  fail "this Node.js needs libraries of the system, as Debian's does; put one from nodejs.org on the PATH"

work=$(mktemp -d)
system="$work/system"
trap 'rm -rf --one-file-system "$work"' EXIT
trap 'exit 130' INT
trap 'exit 143' TERM

# Both come as their makers' archives have them: without packages, and without the libraries that these would bring.
copy_sdk_and_node() {
  local node npm
  node=$(node --print process.execPath)
  npm=$(dirname "$(dirname "$(realpath "$(command -v npm)")")")
  mkdir -p "$system/usr/local/lib/node_modules"
  # shellcheck disable=SC2031 # need_sdk has set it in this shell.
  cp --archive "$DOTNET_ROOT/." "$system/opt/dotnet"
  cp "$node" "$system/usr/local/bin/node"
  cp --recursive --dereference "$npm" "$system/usr/local/lib/node_modules/npm"
  ln --symbolic /opt/dotnet/dotnet "$system/usr/local/bin/dotnet"
  ln --symbolic ../lib/node_modules/npm/bin/npm-cli.js "$system/usr/local/bin/npm"
  ln --symbolic ../lib/node_modules/npm/bin/npx-cli.js "$system/usr/local/bin/npx"
}

# The system reaches the registries as this machine does: with its proxy, and with the authorities that its owner has added.
network=()
copy_network() {
  local name
  echo '127.0.0.1 localhost' >"$system/etc/hosts"
  [ ! -d /usr/local/share/ca-certificates ] || cp --recursive --dereference /usr/local/share/ca-certificates "$system/usr/local/share"
  for name in {http,https,no}_proxy {HTTP,HTTPS,NO}_PROXY NUGET_CERT_REVOCATION_MODE; do
    [ -z "${!name:-}" ] || network+=("$name=${!name}")
  done
  [ -z "${NODE_EXTRA_CA_CERTS:-}" ] || network+=(NODE_EXTRA_CA_CERTS=/etc/ssl/certs/ca-certificates.crt)
}

# It has the changes that are not committed yet, and nothing that was built or installed.
copy_checkout() {
  mkdir "$system/root/custodian"
  git -C "$root" ls-files -z --cached --others --exclude-standard |
    tar --create --directory "$root" --null --files-from - --ignore-failed-read | tar --extract --directory "$system/root/custodian"
}

# Runs a command in the checkout of the system. Its mounts and processes end with it.
inside() {
  # shellcheck disable=SC2016 # The inner shell expands these.
  unshare --mount --pid --fork --kill-child bash -euc '
    mount --bind "$0" "$0"
    mount --types proc proc "$0/proc"
    mount --rbind /sys "$0/sys"
    mount --rbind /dev "$0/dev"
    mount --types tmpfs shm "$0/dev/shm"
    chroot "$0" "$@"' "$system" \
    env --ignore-environment --default-signal --chdir /root/custodian HOME=/root PATH=/usr/local/bin:/usr/sbin:/usr/bin "${network[@]}" "$@"
}

# Ends the script unless the README has this command.
in_readme() { grep -qE "(^|\`)$1[ \`]" "$root/README.md" || fail "the README does not name $1"; }

# Runs inside the system: starts the demo, loads its pages, and ends it with Ctrl-C.
try_demo() {
  local demo addresses
  # The first process of a namespace gets only the signals that it handles.
  trap 'exit 130' INT TERM
  set -m
  deploy/demo.sh >/tmp/demo.txt 2>&1 &
  demo=$!
  until grep -qs '^Ctrl-C ends the demo' /tmp/demo.txt; do
    if ! kill -0 "$demo" 2>/dev/null || [ "$SECONDS" -gt 3600 ]; then break; fi
    sleep 1
  done
  cat /tmp/demo.txt
  mapfile -t addresses < <(grep -oE 'http://localhost:[0-9]+[^ ]*' /tmp/demo.txt)
  [ ${#addresses[@]} -gt 0 ] || return 1
  node --input-type=module --eval '
    for (const address of process.argv.slice(1)) {
      const page = await fetch(address);
      if (!page.ok || !/<title>/.test(await page.text())) throw new Error(address + " gives no page");
    }' "${addresses[@]}"
  kill -INT -- "-$demo"
  wait "$demo" || [ $? -eq 130 ]
  ! compgen -G '/tmp/custodian-demo.*'
}

make_root "$system"
copy_sdk_and_node
copy_network
copy_checkout

if [ "$1" = tests ]; then
  in_readme tests/run.sh
  inside tests/run.sh
else
  in_readme deploy/quickstart.sh
  in_readme deploy/demo.sh
  # Either may be the first command that somebody tries.
  cp --archive "$system" "$work/second"
  inside deploy/quickstart.sh
  system="$work/second"
  inside bash -euc "$(declare -f try_demo); try_demo"
  echo "the quick start and the demo work on a new machine"
fi
