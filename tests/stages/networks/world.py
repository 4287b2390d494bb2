"""The servers that all cases share: three nodes, a vault, DNS, a website, two proxies, mail, PostgreSQL, and moto as KMS and S3."""

import glob
import http.server
import json
import os
import shutil
import socket
import ssl
import struct
import subprocess
import sys
from pathlib import Path

from line import in_background
from place import HUB, Program, ip

ROOT = Path(__file__).resolve().parents[3]
BUILT = Path(os.environ.get("TESTS_PROGRAMS", ROOT))
BINARIES = "bin/Release/net11.0"
NODE = BUILT / "custodian/Custodian.Node" / BINARIES / "custodian"
VAULT = BUILT / "custodian/Custodian.Vault" / BINARIES / "custodian-vault"
CUSTODY = BUILT / "client-sdk/programs/Custodian.Cli" / BINARIES / "custody"

SITE = "https://site.example.test"
NODE_PORTS = {"node-a": 8001, "node-b": 8002, "node-c": 8003}
VAULT_PORT, SOCKS_PORT, PROXY_PORT, AWS_PORT = 8010, 1080, 3128, 5000
HTTP_PROXY = f"http://anna:office@{HUB}:{PROXY_PORT}"


def write_json(file, content):
    file.write_text(json.dumps(content))


def set_of(ports):
    nodes = [
        {"node_id": name, "region": name, "operator": name, "address": f"https://{name}.example.test:{port}"}
        for name, port in ports.items()
    ]
    return {"set_id": "networks", "threshold": 2, "nodes": nodes}


def is_listening(port):
    with socket.socket() as probe:
        return probe.connect_ex((HUB, port)) == 0


def answer_lookups(server):
    """Each name under example.test has the hub's address, and an IPv6 address that nobody has."""
    addresses = {1: socket.inet_aton(HUB), 28: socket.inet_pton(socket.AF_INET6, "2001:db8::1")}
    while True:
        query, client = server.recvfrom(512)
        question = query[12 : query.index(0, 12) + 5]
        kind = int.from_bytes(question[-4:-2], "big")
        address = addresses.get(kind) if b"\7example\4test\0" in question else None
        record = struct.pack("!HHHIH", 0xC00C, kind, 1, 0, len(address)) + address if address else b""
        server.sendto(query[:2] + struct.pack("!5H", 0x8180 if address else 0x8183, 1, bool(address), 0, 0) + question + record, client)


class Site(http.server.SimpleHTTPRequestHandler):
    """Serves the set file and the provider's documents, and accepts webhooks. To a call, it is a load balancer without a server."""

    def do_POST(self):
        self.rfile.read(int(self.headers["content-length"]))
        self.send_response(204 if self.path == "/webhook" else 502)
        self.send_header("content-length", "0")
        self.end_headers()

    def log_message(self, *_):
        pass


class World:
    def __init__(self, folder):
        self.folder, self.site = folder, folder / "site"
        self.variables = {name: os.environ[name] for name in ("PATH", "DOTNET_ROOT") if name in os.environ}
        self.variables.update(HOME=folder, TMPDIR=folder, SSL_CERT_FILE=folder / "root.pem", NODE_EXTRA_CA_CERTS=folder / "root.pem")
        self.variables.update(SSL_CERT_DIR=folder / "none", CUSTODIAN_PIN="12345678", S3_IGNORE_SUBDOMAIN_BUCKETNAME="true")
        self.variables.update(AWS_ACCESS_KEY_ID="test", AWS_SECRET_ACCESS_KEY="test", AWS_EC2_METADATA_DISABLED="true")
        os.umask(0o077)
        self._make_network()
        self._make_certificates()
        self._start_site()
        self._start_others()
        for name, port in NODE_PORTS.items():
            self.serve(self.make_node(name, port))
        self.configure("vault", vault_id="vault", listen=f"{HUB}:{VAULT_PORT}")
        vault = [VAULT, "--config", folder / "vault/settings.json"]
        self.start(*self.command(vault, "init")).succeeds()
        self.serve(vault)

    def start(self, *command):
        return Program(command, self.folder, self.variables)

    def configure(self, name, **settings):
        (self.folder / name).mkdir(exist_ok=True)
        usual = {"data": "data", "tls": {"certificate": "../tls.pem", "key": "../tls.key"}, "issuers": [{"issuer": SITE}]}
        write_json(self.folder / name / "settings.json", {**usual, **settings})
        return self.folder / name / "settings.json"

    def make_node(self, name, port):
        """Returns the start of the node's commands; see `command`."""
        hsm = {"module": "/usr/lib/softhsm/libsofthsm2.so", "token": "custodian"}
        settings = self.configure(name, node_id=name, sets=["networks"], listen=f"0.0.0.0:{port}", hsm=hsm)
        (settings.parent / "tokens").mkdir()
        (settings.parent / "softhsm2.conf").write_text(f"directories.tokendir = {settings.parent}/tokens\n")
        node = ["env", f"SOFTHSM2_CONF={settings.parent}/softhsm2.conf", NODE, "--config", settings]
        self.start(*self.command(node, "init --make-token")).succeeds()
        return node

    @staticmethod
    def command(server, words):
        return [*server[:-2], *words.split(), *server[-2:]]

    @staticmethod
    def change(server, **settings):
        write_json(server[-1], {**json.loads(server[-1].read_text()), **settings})

    def serve(self, server, place=None):
        ready = server[-1].parent / "ready"
        return (place or self).start(*self.command(server, "serve"), "--ready-file", ready).until(ready.exists)

    def _make_network(self):
        (self.folder / "resolv.conf").write_text(f"nameserver {HUB}\n")
        os.makedirs("/run/netns", exist_ok=True)
        subprocess.run(["mount", "-t", "tmpfs", "tmpfs", "/run/netns"], check=True)
        subprocess.run(["mount", "--bind", self.folder / "resolv.conf", "/etc/resolv.conf"], check=True)
        ip("link set lo up")
        ip(f"address add {HUB} dev lo")
        names = socket.socket(type=socket.SOCK_DGRAM)
        names.bind((HUB, 53))
        in_background(answer_lookups, names)

    def _make_certificates(self):
        new = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 90"
        leaf = "-addext basicConstraints=CA:FALSE -addext subjectAltName=DNS:*.example.test"
        leaf += " -addext authorityInfoAccess=caIssuers;URI:http://authority.example.test/middle.der"
        for words in (
            "-subj /CN=root -keyout root.key -out root.pem",
            "-subj /CN=middle -CA root.pem -CAkey root.key -keyout middle.key -out middle.pem",
            f"-subj /CN=server -CA middle.pem -CAkey middle.key -keyout tls.key -out alone.pem {leaf}",
        ):
            self.start(*new.split(), *words.split()).succeeds()
        (self.folder / "tls.pem").write_text((self.folder / "alone.pem").read_text() + (self.folder / "middle.pem").read_text())

    def _start_site(self):
        (self.site / ".well-known").mkdir(parents=True)
        self.start(CUSTODY, "dev-issuer", "--dir", "issuer", "--issuer", SITE).succeeds()
        (self.site / "jwks.json").symlink_to("../issuer/jwks.json")
        endpoints = {f"{name}_endpoint": f"{SITE}/{name}" for name in ("authorization", "token")}
        write_json(self.site / ".well-known/openid-configuration", {"issuer": SITE, "jwks_uri": f"{SITE}/jwks.json", **endpoints})
        write_json(self.site / "custodians.json", set_of(NODE_PORTS))
        write_json(self.site / "login.json", {"bound": True, "issuer": SITE, "client_id": "custody"})
        write_json(self.folder / "custodians.json", set_of(NODE_PORTS))
        write_json(self.folder / "vault.json", {"vault_id": "vault", "address": f"https://vault.example.test:{VAULT_PORT}"})
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(self.folder / "tls.pem", self.folder / "tls.key")
        site = http.server.ThreadingHTTPServer((HUB, 443), lambda *request: Site(*request, directory=self.site))
        site.socket = tls.wrap_socket(site.socket, server_side=True, do_handshake_on_connect=False)
        site.handle_error = lambda *_: None
        in_background(site.serve_forever)

    def _start_postgres(self):
        programs, home = max(glob.glob("/usr/lib/postgresql/*/bin")), self.folder / "postgres"
        nobody = "setpriv --reuid nobody --regid nogroup --clear-groups"
        self.folder.chmod(0o711)
        for words in (
            f"install -d -o nobody {home}",
            f"{nobody} {programs}/initdb --no-sync -E UTF8 -U custodian {home}",
            f"install -o nobody -m 600 tls.pem tls.key {home}",
        ):
            self.start(*words.split()).succeeds()
        (home / "pg_hba.conf").write_text("hostssl all all all trust\n")
        return self.start(
            *f"{nobody} {programs}/postgres -D {home} -k {home} -h {HUB} -l --ssl_cert_file=tls.pem --ssl_key_file=tls.key".split()
        )

    def _start_others(self):
        (self.folder / "password").write_text("password")
        (self.folder / "proxy.conf").write_text(f"Listen {HUB}\nPort {PROXY_PORT}\nBasicAuth anna office\nLogLevel Critical\n")
        moto = Path(shutil.which("moto_server")).resolve().with_name("python"), Path(__file__).with_name("aws.py")
        servers = {
            5432: self._start_postgres(),
            SOCKS_PORT: self.start(*f"microsocks -i {HUB} -b {HUB} -p {SOCKS_PORT} -u anna -P p@ss".split()),
            PROXY_PORT: self.start(*"tinyproxy -d -c proxy.conf".split()),
            AWS_PORT: self.start(*moto, *f"-H {HUB} -p {AWS_PORT} -c tls.pem -k tls.key".split()),
            587: self.start(sys.executable, ROOT / "tests/python/mail_server.py", HUB, "587", "starttls", self.folder),
        }
        for port, server in servers.items():
            server.until(lambda: is_listening(port))
