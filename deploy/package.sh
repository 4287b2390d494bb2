#!/usr/bin/env bash
# Builds one of the Debian packages: node, vault, client or web app. Programs are built for this machine's architecture.
set -euo pipefail

usage() {
  cat <<'TXT'
deploy/package.sh [--vault | --client | --app] [--custody FILE] [--out FOLDER]

Builds custodian_VERSION_ARCHITECTURE.deb with the commands custodian and custody, .NET included, and prints its name.

  --vault        builds custodian-vault_VERSION_ARCHITECTURE.deb with the command custodian-vault instead
  --client       builds custody_VERSION_ARCHITECTURE.deb with the command custody alone, for a machine without a node
  --app          builds the web app as custodian-app_VERSION.tar.gz and custodian-app_VERSION_all.deb, and prints both names
  --custody FILE packs this program of deploy/native.sh, and does not build another
  --out FOLDER   where to put it (default: the current folder)
  --help         this text
TXT
}

out=.
name=custodian
custody=
recommends=
while [ $# -gt 0 ]; do
  case "$1" in
    --vault) name=custodian-vault; shift ;;
    --client) name=custody; shift ;;
    --app) name=custodian-app; shift ;;
    --custody) custody=${2:?--custody wants a file}; shift 2 ;;
    --out) out=${2:?--out wants a folder}; shift 2 ;;
    --help | -h) usage; exit 0 ;;
    *) usage >&2; exit 2 ;;
  esac
done
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
# shellcheck source=lib/prerequisites.sh
. "$root/deploy/lib/prerequisites.sh"
# The modes of the packed files must not depend on the caller.
umask 022
parts="$root/deploy/debian"
version=$(product_version)
architecture=$(dpkg --print-architecture)
case "$architecture" in
  amd64) runtime=linux-x64 ;;
  arm64) runtime=linux-arm64 ;;
  *) echo "no .NET for $architecture" >&2; exit 1 ;;
esac

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
package="$work/package"
program="$package/usr/lib/$name"
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 MSBUILDDISABLENODEREUSE=1

publish() {
  dotnet publish "$root/$1" -c Release -r "$runtime" --self-contained --artifacts-path "$work/build" -o "$program" \
    "${without_analyzers[@]}" -p:UseSharedCompilation=false -v q -nologo >&2
}
put() { install -D -m "$1" "$parts/$2" "$package/$3"; }
# The vault's package uses the node's scripts, with the vault's name in them.
put_named() {
  put 0755 "$1" "$2"
  [ "$name" = custodian ] || sed -i "s/custodian/$name/g; s/lose their keys/lose their data/" "$package/$2"
}
# Sets depends to the libraries of a .NET program that needs this version of the C library.
depend_on_libraries() {
  local icu="libicu67 | libicu70 | libicu72 | libicu74 | libicu76 | libicu78"
  depends="ca-certificates, libc6 (>= $1), libgcc-s1, $icu, libssl3 | libssl3t64, libstdc++6"
}
put_custody() {
  [ -n "$custody" ] || custody=$("$root/deploy/native.sh" --out "$work")
  install -D -m 0755 "$custody" "$package/usr/bin/custody"
  depend_on_libraries "$(objdump -T "$package/usr/bin/custody" | grep -o 'GLIBC_2[0-9.]*' | sort -V | tail -n 1 | cut -d_ -f2)"
}
# The parts that node and vault share.
finish_server() {
  # createdump writes a process's memory to a file. These processes hold secrets, so the package leaves it out.
  rm -f "$program"/*.xml "$program"/*.pdb "$program/createdump"
  install -m 0644 -t "$docs" "$root/deploy/alerts.yml"
  put 0644 backup.timer "usr/lib/systemd/system/$name-backup.timer"
  put_named certbot-hook "usr/lib/$name/certbot-hook"
  for script in preinst postinst prerm postrm; do
    put_named "$script" "DEBIAN/$script"
  done
  depends="adduser, init-system-helpers (>= 1.52), util-linux, $depends"
}
put_app() {
  local web="$root/client-sdk/web" archive="$out/${name}_$version.tar.gz"
  install_npm_packages "$web"
  (cd "$web" && npm run --silent build >&2)
  node "$web/demo/dist/pack.js" "$package/usr/share/$name"
  # The same commit gives the same archive: it has nothing of this machine, and a fixed time.
  LC_ALL=C tar --create --format=ustar --sort=name --mtime=@946684800 --owner=0 --group=0 --numeric-owner --mode=a-st \
    --directory="$package/usr/share" "$name" | gzip -9 --no-name >"$archive"
  echo "$archive"
}

mkdir -p "$out" "$package/DEBIAN"
docs="$package/usr/share/doc/$name"
# The pages keep their folders, because they link to one another, and messages and alerts name them.
(cd "$root" && find docs threat-model.md -name '*.md' -exec install -D -m 0644 {} "$docs/{}" \;)
case "$name" in
  custodian)
    publish custodian/Custodian.Node
    put 0755 custodian usr/bin/custodian
    put_custody
    put 0644 custodian.service usr/lib/systemd/system/custodian.service
    put 0644 custodian-backup.service usr/lib/systemd/system/custodian-backup.service
    put 0644 tpm.conf usr/lib/custodian/tpm.conf
    install -D -m 0644 -t "$docs/examples" "$parts/node.json" "$parts/replica.conf"
    install -D -m 0644 -t "$docs/examples/hsm" "$parts"/hsm/*.conf
    finish_server
    # Only a node on a TPM needs these. In Debian 13 their names end in t64, and those packages provide the names here.
    recommends="libtss2-esys-3.0.2-0, libtss2-tctildr0, libtss2-tcti-device0, tpm-udev"
    suggests="softhsm2, certbot, prometheus"
    description="node and client for keys that users must not lose
 Custodian keeps the private keys of people who encrypt end to end. It splits
 the recovery key of each over several nodes, each with its own HSM. No node
 can read a private key. This package has the node (custodian) and the client
 (custody)."
    ;;
  custodian-vault)
    publish custodian/Custodian.Vault
    depend_on_libraries 2.31
    put 0755 vault/custodian-vault usr/bin/custodian-vault
    put 0644 vault/custodian-vault.service usr/lib/systemd/system/custodian-vault.service
    put 0644 vault/custodian-vault-backup.service usr/lib/systemd/system/custodian-vault-backup.service
    install -D -m 0644 -t "$docs/examples" "$parts/vault/vault.json" "$parts/vault/replica.conf"
    finish_server
    suggests="certbot, prometheus"
    description="vault for data that only its owners can read
 People keep documents and other data in it, encrypted on their devices, and
 share single ones by signed consent. The vault stores, checks and logs, and
 can read nothing."
    ;;
  custody)
    put_custody
    put 0755 preinst DEBIAN/preinst
    cat "$parts/client/preinst" >>"$package/DEBIAN/preinst"
    put 0755 client/postrm DEBIAN/postrm
    suggests="custodian-app"
    description="client for keys that users must not lose
 The command custody keeps a private key with several custodians, and gets it
 back with a secret. Operators make and check a deployment with it."
    ;;
  custodian-app)
    put_app
    architecture=all
    depends=
    suggests="custody | custodian, nginx, certbot"
    description="web app of Custodian, as static files
 The command \"custody deployment make\" makes a site for nginx from these
 files. This package starts nothing, and changes no web server."
    ;;
esac
cat >"$package/DEBIAN/control" <<TXT
Package: $name
Version: $version
Architecture: $architecture
Maintainer: The Custodian project
Section: net
Priority: optional
Installed-Size: $(du -sk "$package/usr" | cut -f1)${depends:+
Depends: $depends}${recommends:+
Recommends: $recommends}
Suggests: $suggests
Description: $description
TXT
file="$out/${name}_${version}_$architecture.deb"
dpkg-deb --root-owner-group -Zxz -z1 --build "$package" "$file" >&2
echo "$file"
