"""web_view.py FOLDER ADDRESS CERTIFICATE: shows the folder's files in WebKitGTK under the address's scheme, as Tauri and Capacitor do.

Each run has empty storage, and trusts the certificate at 127.0.0.1. It prints the page's first alert, and ends.
"""

import mimetypes
import sys
from pathlib import Path
from urllib.parse import urlsplit

import gi

gi.require_versions({"Gtk": "3.0", "WebKit2": "4.1"})
from gi.repository import Gio, GLib, Gtk, WebKit2  # noqa: E402 (the versions must be chosen first)

folder, address, certificate = Path(sys.argv[1]), sys.argv[2], sys.argv[3]


def serve(request):
    file = folder / request.get_path().lstrip("/")
    if not file.is_file():
        request.finish_error(GLib.Error(f"there is no file {file}"))
        return
    content = GLib.Bytes(file.read_bytes())
    request.finish(Gio.MemoryInputStream.new_from_bytes(content), content.get_size(), mimetypes.guess_type(file)[0])


def end(text):
    print(text, flush=True)
    Gtk.main_quit()
    return True


context = WebKit2.WebContext.new_ephemeral()
context.register_uri_scheme(urlsplit(address).scheme, serve)
context.get_security_manager().register_uri_scheme_as_secure(urlsplit(address).scheme)
context.allow_tls_certificate_for_host(Gio.TlsCertificate.new_from_file(certificate), "127.0.0.1")
view = WebKit2.WebView.new_with_context(context)
view.connect("script-dialog", lambda _, dialog: end(dialog.get_message()))
view.connect("load-failed", lambda _, event, page, error: end(f"{page} did not load: {error}"))
view.connect("web-process-terminated", lambda _, reason: end(f"the page's process ended: {reason}"))
window = Gtk.Window(child=view)
window.show_all()
view.load_uri(address)
Gtk.main()
