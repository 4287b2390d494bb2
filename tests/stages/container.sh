#!/usr/bin/env bash
# Builds the container images on a clean root file system, because a registry may be out of reach. Then starts servers in them, with the
# files and variables of the Kubernetes manifests: a node and a vault on SQLite, and two replicas of each. Each must speak
# post-quantum TLS. If you name the files of both packages, it uses these instead of building them.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
deploy="$here/../../deploy"
# shellcheck source=../lib/clean-root.sh
. "$here/../lib/clean-root.sh"
# shellcheck source=../lib/tools.sh
. "$here/../lib/tools.sh"
# shellcheck source=overdue-backups.sh
. "$here/overdue-backups.sh"
need_root
mapfile -t missing < <(lacking debootstrap:debootstrap buildah:buildah openssl:openssl curl:curl npm:npm \
  /usr/lib/python3/dist-packages/yaml:python3-yaml)
need_packages "${missing[@]}"

work=$(mktemp -d)
# PostgreSQL runs as another user, who must reach its folder.
chmod 711 "$work"
images=(buildah --root "$work/images" --runroot "$work/run" --storage-driver vfs)
servers=()
end() {
  # A server is a descendant of its process, so the whole process group must end.
  for server in "${servers[@]}"; do kill -- "-$server" 2>/dev/null || true; done
  stop_shared_servers
  wait
  rm -rf "$work"
}
trap end EXIT

cp -r "$here/kubernetes" "$work/check"
install_npm_packages "$work/check"
for manifest in "$deploy"/kubernetes*.yaml; do node "$work/check/check.mjs" "$manifest"; done

start_shared_server postgres "$work/postgres"
start_shared_server s3 "$work/s3"
mkdir "$work/context"
if [ $# -gt 0 ]; then
  cp "$1" "$2" "$work/context"
else
  "$deploy/package.sh" --out "$work/context" 2>/dev/null
  "$deploy/package.sh" --vault --out "$work/context" 2>/dev/null
fi
base_of() { sed -n 's/^ARG BASE=.*debian:\([a-z]*\)-slim$/\1/p' "$deploy/$1"; }
[ "$(base_of Containerfile)" = "$(base_of Containerfile.vault)" ] || fail "the two images have different bases"
debian_release=$(base_of Containerfile) make_root "$work/debian" ca-certificates openssl
base=$("${images[@]}" from scratch)
tar -C "$work/debian" -c . >"$work/debian.tar"
"${images[@]}" add "$base" "$work/debian.tar" / >/dev/null
"${images[@]}" commit --rm "$base" localhost/debian >/dev/null 2>&1
build_image() {
  "${images[@]}" build --isolation chroot --pull=never --build-arg BASE=localhost/debian -t "$1" -f "$deploy/$2" "${@:3}" "$work/context" \
    >"$work/build.log" 2>&1 || { tail "$work/build.log" >&2; fail "no image"; }
}
build_image custodian Containerfile --build-arg MODULE=softhsm2
build_image custodian-vault Containerfile.vault
await_shared_servers

# The secrets and ConfigMaps that the user of the manifests makes.
secrets="$work/secrets"
mkdir -p "$secrets"/custodian-{pin,tls,credentials,trust} "$secrets"/custodian-vault-{tls,credentials,trust}
printf 12345678 | tee "$secrets"/custodian-{pin,credentials}/custodian-pin >/dev/null
echo '{"keys":[]}' >"$secrets/custodian-tls/jwks.json"
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 60 -subj /CN=node -addext 'subjectAltName=IP:127.0.1.1' \
  -keyout "$secrets/custodian-tls/tls.key" -out "$secrets/custodian-tls/tls.crt" 2>/dev/null
cp "$secrets"/custodian-tls/* "$secrets/custodian-vault-tls"
tee "$secrets"/custodian{,-vault}-credentials/postgres-password <"$work/postgres/password" >/dev/null
tee "$secrets"/custodian{,-vault}-trust/postgres-ca.pem <"$work/postgres/ca.pem" >/dev/null
cp "$work/s3/secret-key" "$secrets/custodian-vault-credentials/s3-secret-key"
cp "$work/s3/ca.pem" "$secrets/custodian-vault-trust/s3-ca.pem"
(umask 077 && openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out "$secrets/custodian-vault-credentials/log-key")

# make_pod NAME PROGRAM MANIFEST [OPTION...]: fills in the manifest as its user does, and makes a container with the files of its pod. Then
# "${run[@]}" runs the program there, "${configuration[@]}" names its settings, and it will listen at $port.
make_pod() {
  local pod="$work/pods/$1" program=$2 manifest=$3 options
  port=$(free_ports)
  mkdir -p "$pod"
  sed -e "s#0\.0\.0\.0:844.#127.0.1.1:$port#; s#0\.0\.0\.0:946.#127.0.1.1:$((port + 1))#" \
    -e 's#"NODE-1.EXAMPLE"#"node-1.example"#; s#"VAULT.EXAMPLE"#"vault.example"#; s#"SET"#"set"#; /"witness":/d' \
    -e "s#\"issuer\": [^}]*#&, \"jwks_file\": \"/run/$program/tls/jwks.json\" #; s#/MODULE.so#/usr/lib/softhsm/libsofthsm2.so#" \
    -e "s#\"POSTGRES-1\".*\"POSTGRES-3\"#\"localhost:$(cat "$work/postgres/port")\"#" \
    -e "s#\"https://S3.EXAMPLE\"#\"$(cat "$work/s3/tls-endpoint")\", \"ca_file\": \"/run/$program/trust/s3-ca.pem\"#" \
    -e "s#\"REGION\"#\"us-east-1\"#; s#\"BUCKET\"#\"custodian\"#; s#ACCESS-KEY-ID#$(cat "$work/s3/access-key-id")#" \
    "$deploy/$manifest" >"$pod/manifest.yaml"
  python3 "$here/kubernetes/pod.py" "$pod/manifest.yaml" "$pod/files" "$secrets" >"$pod/options"
  mapfile -t options <"$pod/options"
  run=("${images[@]}" run --isolation chroot "${options[@]}" "${@:4}" "$("${images[@]}" from --pull=never "localhost/$program")" --
    "/usr/lib/$program/$program")
  configuration=(--config "/etc/$program/$(basename "$pod/files/configuration"/*.json)")
}

is_ready() { [ "$(curl -s --noproxy '*' --cacert "$secrets/custodian-tls/tls.crt" "https://127.0.1.1:$port/readyz")" = ready ]; }
# The client offers no other group, so a handshake shows the hybrid one. The OpenSSL of this machine may be too old for it.
has_hybrid_tls() {
  chroot "$work/debian" openssl s_client -connect "127.0.1.1:$port" -alpn h2 -groups X25519MLKEM768 -brief </dev/null 2>&1 |
    grep -x 'Negotiated TLS1.3 group: X25519MLKEM768'
}
serve() {
  setsid "${run[@]}" serve "${configuration[@]}" >"$work/serve-$port.log" 2>&1 &
  servers+=($!)
  until_true is_ready || { tail "$work/serve-$port.log"; exit 1; }
  until_true "${run[@]}" status "${configuration[@]}"
  has_hybrid_tls || fail "the server has no post-quantum TLS"
}
# Only this line counts, because the issuer of these servers has no keys.
doctor_sees_hybrid_tls() {
  { "${run[@]}" doctor "${configuration[@]}" 2>&1 || true; } | grep -E '^ok +post-quantum TLS' || fail "doctor sees no post-quantum TLS"
}
has_two_replicas() { [[ $(curl -s --noproxy '*' "http://127.0.1.1:$((port + 1))/metrics") =~ custodian_replicas_live(\{[^}]*\})?\ 2 ]]; }

echo "starting a single node"
make_pod single custodian kubernetes.yaml
"${run[@]}" init --make-token "${configuration[@]}"
serve
doctor_sees_hybrid_tls
# The manifest's second container has the same files, and runs this command.
read -ra backup < <(grep -o 'backup --config .* --keep 7' "$deploy/kubernetes.yaml" | sed 's#[$]folder#/var/lib/custodian/backups#')
"${run[@]}" "${backup[@]}"

echo "starting a vault on SQLite"
make_pod vault-single custodian-vault kubernetes-vault-replicas.yaml
files="$work/pods/vault-single/files"
sed -i --follow-symlinks -E '/^  "(database|contents)": [{]/,/^  [}],/d' "$files/configuration/vault.json"
"${run[@]}" init "${configuration[@]}"
serve
age_vault "$files/data/data/vault.db"
misses_backups "${run[@]}" status "${configuration[@]}"
# The manual's second container has the same files, and runs this command.
read -ra backup < <(grep -o 'backup --config .* --keep 2' "$here/../../docs/operators/appendix/containers.md" |
  sed 's#[$]folder#/var/lib/custodian-vault/backups#')
"${run[@]}" "${backup[@]}"
until_true "${run[@]}" status "${configuration[@]}"

echo "starting two replicas of a node"
# One SoftHSM token stands for an HSM that all replicas reach. This node has no peers that could witness it.
install -d -o 10001 -g 10001 "$work/hsm" "$work/hsm/tokens"
printf 'directories.tokendir = /hsm/tokens\nlog.level = ERROR\n' >"$work/hsm/softhsm2.conf"
for replica in 1 2; do
  make_pod "node-$replica" custodian kubernetes-replicas.yaml --volume="$work/hsm:/hsm" --env=SOFTHSM2_CONF=/hsm/softhsm2.conf \
    --env=CUSTODIAN_DATABASE__POSTGRES__ACCEPT_UNNOTICED_ROLLBACK=true
  [ "$replica" -ne 1 ] || "${run[@]}" init --make-token "${configuration[@]}"
  serve
done
until_true has_two_replicas

echo "starting two replicas of a vault"
for replica in 1 2; do
  make_pod "vault-$replica" custodian-vault kubernetes-vault-replicas.yaml
  [ "$replica" -ne 1 ] || "${run[@]}" init "${configuration[@]}"
  serve
done
until_true has_two_replicas
doctor_sees_hybrid_tls
echo "the images work"
