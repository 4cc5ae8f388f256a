"""What surrounds a deployment, on loopback: NGINX with the shipped configuration, and a mock SMTP server."""

import re
import subprocess
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from email import message_from_bytes, policy
from email.message import EmailMessage
from pathlib import Path
from queue import Queue
from socketserver import StreamRequestHandler, ThreadingTCPServer

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

from distviz.house import free_port
from tests.deployment import HOST
from tests.stack import ROOT, STOP_S, Stack, wait_for_server

TEMPORARY_FILES = ("client_body", "proxy", "fastcgi", "uwsgi", "scgi")


@contextmanager
def start_nginx(program: str, folder: Path, stack: Stack) -> Iterator[int]:
    """Run deploy/nginx.conf with other ports and a self-signed certificate, and yield its TLS port."""
    ports = {"80": free_port(), "443": free_port()}
    site = (ROOT / "deploy" / "nginx.conf").read_text(encoding="utf-8")
    site = re.sub(r"listen \[::\].*", "", site)
    site = re.sub(r"listen (\d+)", lambda found: f"listen 127.0.0.1:{ports[found[1]]}", site)
    site = site.replace("/etc/letsencrypt/live/distviz.example", str(folder))
    site = site.replace("distviz.example", HOST).replace("127.0.0.1:8000", f"127.0.0.1:{stack.port}")
    paths = "".join(f"{name}_temp_path {folder / name};" for name in TEMPORARY_FILES)
    whole = f"daemon off; master_process off; pid nginx.pid; events {{}} http {{ access_log off; {paths}\n{site} }}"
    (folder / "nginx.conf").write_text(whole, encoding="utf-8")
    _write_certificate(folder)
    process = subprocess.Popen([program, "-p", str(folder), "-c", "nginx.conf", "-e", "stderr"])
    try:
        wait_for_server(ports["443"], process)
        yield ports["443"]
    finally:
        process.terminate()
        process.wait(STOP_S)


class MailServer(ThreadingTCPServer):
    """It puts each message into `inbox`."""

    daemon_threads = True

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), _SmtpSession)
        self.url = f"smtp://127.0.0.1:{self.server_address[1]}"
        self.inbox: Queue[EmailMessage] = Queue()
        threading.Thread(target=self.serve_forever, args=(0.01,), daemon=True).start()


class _SmtpSession(StreamRequestHandler):
    server: MailServer

    def handle(self) -> None:
        self.wfile.write(b"220 ready\r\n")
        for line in self.rfile:
            command = line.strip().upper()
            if command == b"DATA":
                self.wfile.write(b"354 go on\r\n")
                content = b"".join(iter(self.rfile.readline, b".\r\n"))
                self.server.inbox.put(message_from_bytes(content, policy=policy.default))
            self.wfile.write(b"221 bye\r\n" if command == b"QUIT" else b"250 ok\r\n")


def _write_certificate(folder: Path) -> None:
    key = ec.generate_private_key(ec.SECP256R1())
    name = x509.Name.from_rfc4514_string(f"CN={HOST}")
    unsigned = x509.CertificateBuilder(name, name, key.public_key(), 1, datetime(2020, 1, 1, tzinfo=UTC), datetime(2120, 1, 1, tzinfo=UTC))
    pem = serialization.Encoding.PEM
    (folder / "fullchain.pem").write_bytes(unsigned.sign(key, hashes.SHA256()).public_bytes(pem))
    (folder / "privkey.pem").write_bytes(key.private_bytes(pem, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()))
