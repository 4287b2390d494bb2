#!/usr/bin/env bash
# Runs the web app with real servers on this machine, until Ctrl-C. Run with --help for more.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=$(dirname "$here")
# shellcheck source=lib/prerequisites.sh
. "$here/lib/prerequisites.sh"

usage() {
  cat <<'TXT'
deploy/demo.sh [--port N] [--origin ORIGIN] [--settings FILE] [--shortest-wait N] [--merge-mails N]
               [--sources FOLDER] [--no-build] [--ready-file FILE]

Starts five custodians, a vault, a node of the vault's operator, a login server with trial accounts, the web app, the sample bank
and an inbox for the servers' mails, and prints their addresses.
Only this machine can reach them. Ctrl-C stops them, and deletes all that they have stored.

  --port N            the app's port. The demo also takes the ten ports after it. By default it picks eleven free ones
  --origin ORIGIN     also admit your own web app, such as http://localhost:5173, and print its settings; see docs/apps/browser.md
  --settings FILE     JSON with settings of the app to change, such as name and accent; see docs/operators/web-app.md
  --shortest-wait N   the shortest wait of a recovery sheet that the custodians take, in seconds. Default 60
  --merge-mails N     how long a server collects events that are not urgent for one mail, in seconds. Default 180
  --sources FOLDER    serve the app from its sources, such as client-sdk/web/app, with hot reload; npm run dev does this
  --no-build          install and build nothing, and run what the last build made
  --ready-file FILE   when everything answers, write the addresses to this file, as JSON
  --help              this text
TXT
}

program=demo total_steps=3
# shellcheck source=lib/custodians.sh
. "$here/lib/custodians.sh"

web="$root/client-sdk/web"
builds=1 port="" origin="" settings="" shortest_wait=60 merge_mails=180 sources="" ready_file=""
while [ $# -gt 0 ]; do
  case "$1" in
    --port)
      port=${2:-}
      [[ $port =~ ^[1-9][0-9]{3,4}$ ]] && [ "$port" -ge 1024 ] && [ "$port" -le 65525 ] || fail "--port must be 1024 to 65525"
      shift 2
      ;;
    --origin)
      origin=${2:-}
      origin=${origin%/}
      [[ $origin =~ ^http://localhost:([1-9][0-9]{3,4})$ ]] && [ "${BASH_REMATCH[1]}" -le 65535 ] ||
        fail "--origin must be http://localhost with a port from 1000 to 65535, such as http://localhost:5173"
      shift 2
      ;;
    --settings)
      settings=${2:-}
      [ -f "$settings" ] || fail "--settings must be a file"
      shift 2
      ;;
    --shortest-wait)
      shortest_wait=${2:-}
      [[ $shortest_wait =~ ^[1-9][0-9]{0,4}$ ]] && [ "$shortest_wait" -le 86400 ] || fail "--shortest-wait must be 1 to 86400 seconds"
      shift 2
      ;;
    --merge-mails)
      merge_mails=${2:-}
      [[ $merge_mails =~ ^(0|[1-9][0-9]{0,2})$ ]] && [ "$merge_mails" -le 900 ] || fail "--merge-mails must be 0 to 900 seconds"
      shift 2
      ;;
    --sources)
      sources=${2:-}
      [ -f "$sources/src/main.tsx" ] && [ -d "$sources/../sdk" ] || fail "--sources must be the app's folder, such as client-sdk/web/app"
      shift 2
      ;;
    --ready-file)
      ready_file=${2:-}
      [ -n "$ready_file" ] && [ ! -d "$ready_file" ] && [ -w "$(dirname "$ready_file")" ] ||
        fail "--ready-file must be a file in a folder that you may write to"
      rm -f "$ready_file"
      shift 2
      ;;
    --no-build) builds=""; shift ;;
    --help | -h) usage; exit 0 ;;
    *) usage >&2; exit 2 ;;
  esac
done

build_all() {
  install_prerequisites
  install_npm_packages "$web"
  (cd "$web" && npm run --silent build) >"$work/web.log" 2>&1 || { tail -n 40 "$work/web.log" >&2; fail "the web app does not build"; }
  build "$root/deploy/vault.slnf"
}

require_built() {
  local file
  for file in "$custodian" "$custodian_vault" "$custody" "$bank" "$web/app/dist/index.html" "$web/demo/dist/demo.js"; do
    [ -e "$file" ] || fail "$file is missing; start again without --no-build"
  done
}

make_work_folder
step "installing what is missing and building; the first time takes some minutes"
if [ -n "$builds" ]; then build_all; else need_sdk; fi
require_built
took "servers, app and bank are built"

step "setting up five custodians and the service's node, each with its own HSM token, and a vault"
make_authorities
for name in $(for i in 1 2 3 4 5; do node_name "$i"; done) keys.acme; do
  make_node "$name"
  SOFTHSM2_CONF="$work/$name/softhsm2.conf" "$custodian" log keys --json --config "$work/$name/node.json" >"$work/$name/log-keys.json"
done
make_vault
mkdir "$work/inbox"
make_certificate "$work/inbox" inbox
took "their files are in $work"

step "starting them, the login server, the inbox, the app and the bank"
node "$web/demo/dist/demo.js" --folder "$work" --app "$web/app/dist" --node "$custodian" --vault "$custodian_vault" --bank "$bank" \
  --port "$port" --origin "$origin" --settings "$settings" --shortest-wait "$shortest_wait" --merge-mails "$merge_mails" \
  --sources "$sources" --ready-file "$ready_file" 2>"$work/demo.log" &
pids+=($!)
# oidc-provider warns of all that is unfit for real users, such as sessions in memory.
wait "${pids[0]}" || { grep -v 'oidc-provider WARNING' "$work/demo.log" >&2; exit 1; }
