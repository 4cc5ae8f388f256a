"""With the patch that bridges a restart, the real proxy holds requests until its server is back, and repeats no POST."""

import socket
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager, suppress
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Thread, Timer

import pytest

from simulator.studies.fix.balancer import subject
from simulator.studies.stress.balancer.faults import RESTART
from tests.importers.proxies.local_proxies import Ports
from tests.importers.proxies.patching import apply_patch
from tests.studies.fix_searches import set_up
from tests.studies.pool_shapes import import_text, read_setup, write_one_server
from tests.validation.rig import programs
from tests.validation.rig.proxy import ARGUMENTS

pytestmark = pytest.mark.proof

FILES = {"haproxy": "haproxy.cfg", "caddy": "Caddyfile", "traefik": "dynamic.yml"}
ORDER = b"one order"


class Handler(BaseHTTPRequestHandler):
    """It dies after reading a request for /dies."""

    def do_GET(self):
        self.server.received.append((self.command, self.path, self.rfile.read(int(self.headers.get("Content-Length", 0)))))
        if self.path == "/dies":
            self.connection.shutdown(socket.SHUT_RDWR)
        else:
            self.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Length: 0\r\nConnection: close\r\n\r\n")

    do_POST = do_GET


@pytest.fixture
def server():
    """Its port is bound, and refuses connections until `restart` is called."""
    with ThreadingHTTPServer(("127.0.0.1", 0), Handler, bind_and_activate=False) as server:
        server.server_bind()
        server.received, thread = [], Thread(target=server.serve_forever)

        def restart():
            server.server_activate()
            thread.start()

        server.restart = restart
        yield server
        if thread.is_alive():
            server.shutdown()


def send(address, method, path, timeout_s=30):
    with closing(HTTPConnection(address, timeout=timeout_s)) as connection:
        connection.request(method, path, ORDER if method == "POST" else None)
        return connection.getresponse().status


def wait_for_routes(address):
    """Traefik responds with 404 until it has loaded its file."""
    deadline = time.monotonic() + programs.START_S
    with suppress(TimeoutError):
        while send(address, "GET", "/ready", 1) == 404:
            assert time.monotonic() < deadline


@contextmanager
def run_proxy(product, server, folder, remedies):
    """Yields its address."""
    if not programs.find(product):
        pytest.skip(f"{product} is not installed")
    address = Ports().release("proxy")
    text = write_one_server(product, f"127.0.0.1:{server.server_port}", address)
    if remedies:
        document = import_text(text)
        applied = subject._build_candidates(document, *set_up(document)).apply(remedies)
        text = apply_patch(document, applied.config.model_dump(mode="json"), read_setup(text), folder).decode()
    (folder / FILES[product]).write_text(text)
    port = int(address.rpartition(":")[2])
    with programs.running(product, [word.format(port=port) for word in ARGUMENTS[product]], folder) as process:
        programs.wait_for_port(process, folder, port)
        wait_for_routes(address)
        yield address


def send_during_restart(address, server):
    """The statuses of a GET and a POST that arrive as the server stops."""
    timer = Timer(RESTART.value, server.restart)
    timer.start()
    with ThreadPoolExecutor() as clients:
        statuses = list(clients.map(lambda method: send(address, method, "/"), ("GET", "POST")))
    timer.join()
    return statuses


@pytest.mark.parametrize("product", FILES)
def test_without_the_patch_requests_fail_during_a_restart(product, server, tmp_path):
    with run_proxy(product, server, tmp_path, ()) as address:
        assert set(send_during_restart(address, server)) <= {502, 503}


@pytest.mark.parametrize("product", FILES)
def test_the_patch_bridges_a_restart_and_repeats_no_post(product, server, tmp_path):
    remedy = "bridge_long_restart" if product == "traefik" else "bridge_restart"  # its random waits can add up to under 3 s
    with run_proxy(product, server, tmp_path, (remedy,)) as address:
        assert send_during_restart(address, server) == [200, 200]
        assert send(address, "POST", "/dies") == 502
    assert [request for request in server.received if request[0] == "POST"] == [("POST", "/", ORDER), ("POST", "/dies", ORDER)]
