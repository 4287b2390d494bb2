# Sourced after deploy/lib/prerequisites.sh: runs nginx on loopback as a TCP balancer, for trials and tests.
# shellcheck shell=bash

# shellcheck source=loopback.sh
. "$(dirname "${BASH_SOURCE[0]}")/loopback.sh"

# Installing nginx would start a server. So it is unpacked into a folder, which joins the PATH.
unpack_nginx() {
  local folder="$artifacts/tools"
  mkdir -p "$folder"
  export PATH="$PATH:$folder"
  stream_module=/usr/lib/nginx/modules/ngx_stream_module.so
  [ ! -e "$stream_module" ] || return 0
  [ -e "$folder/ngx_stream_module.so" ] || {
    TMPDIR=$folder take_file nginx /usr/sbin/nginx
    TMPDIR=$folder take_file libnginx-mod-stream "$stream_module"
  }
  stream_module="$folder/ngx_stream_module.so"
  rm -f "$folder"/*.deb
}

# Starts a balancer in an empty folder, and writes its address to the file address there. It sends each connection to the first of the
# two addresses, or to the second if the first refuses.
start_balancer() {
  local folder=$1 first=${2#https://} second=${3#https://} port
  port=$(free_ports)
  cat >"$folder/nginx.conf" <<CONF
load_module "$stream_module";
daemon off;
master_process off;
pid listening;
error_log stderr;
events {}
stream {
  upstream replicas { server $first; server $second backup; }
  server { listen 127.0.0.1:$port; proxy_pass replicas; }
}
CONF
  PATH="$PATH:/usr/sbin" nginx -p "$folder" -c nginx.conf -e stderr </dev/null >>"$folder/log" 2>&1 &
  echo $! >"$folder/pid"
  await_server "$folder" nginx test -s "$folder/listening"
  echo "https://127.0.0.1:$port" >"$folder/address"
}
