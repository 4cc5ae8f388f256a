"""The lines to change for Caddy and Traefik: the edited file gives the wanted options, and the real programs accept it."""

import re
import shutil
import subprocess
import threading
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest

from simulator.importers import proxies
from simulator.importers.proxies.comparison import behaviour
from simulator.importers.proxies.derivation import nested
from simulator.importers.proxies.go_proxies import active_checks, passive_checks
from simulator.importers.proxies.scenario import config_of
from simulator.scenarios.document import merged
from tests.importers.proxies.go_samples import FILES, TRAEFIK_COMPOSED
from tests.importers.proxies.reading import applied, edited, read, scenario
from tests.validation.rig import programs, proxy

pytestmark = pytest.mark.slow

CLIENTS = scenario(sources={"population": 100})
EQUAL = {"count": 3}
WEIGHTED = [{"count": 1, "weight": 5}, {"count": 2, "weight": 2}]
SHARED = [
    {"servers": [{"count": 2}]},
    {"servers": [{"count": 5}]},
    {"strategy": {"name": "rendezvous"}},
    {"strategy": {"name": "sticky_cookie", "first": "round_robin"}},
    {"retries": {"try_timeout_ms": 1500}},
    {"retries": {"try_timeout_ms": None}},
    {"health": {"on": False}},
    {"keep_alive": {"idle_timeout_s": 4, "pool_size": 8}},
    {"keep_alive": {"on": False}},
    nested(active_checks(500, 200) | {"health.path": "/up"}),
]
RETRIES = {"retries": 4, "backoff_ms": 0, "wait_ms": 50, "wait_always": True, "within_ms": 2000}
JITTERED = RETRIES | {"backoff_ms": 100, "backoff_most_ms": 200}
WISHES = {
    "caddy": [
        *SHARED,
        {"strategy": {"name": "round_robin"}},
        {"strategy": {"name": "caddy_weighted_round_robin"}, "servers": WEIGHTED},
        {"strategy": {"name": "caddy_random_choose", "choices": 3}},
        {"strategy": {"name": "first", "maxconn": 1_000_000}},
        {"servers": [{"count": 3, "max_connections": 7}]},
        {"retries": RETRIES | {"retry_on": ["timeout", "crashed", "refused", "no_server", "overflow"]}},
        {"retries": {"retries": 0}},
        {"outliers": {"on": False}},
        nested(passive_checks(2, 8000) | {"outliers.window_ms": 8000}),
    ],
    "traefik": [
        *SHARED,
        {"strategy": {"name": "smooth_weighted_round_robin"}, "servers": WEIGHTED},
        {"strategy": {"name": "power_of_two"}, "servers": [EQUAL]},
        {"strategy": {"name": "least_response_time"}, "servers": [EQUAL]},
        {"servers": [{"count": 2}, {"count": 1, "disabled": True}]},
        {"retries": JITTERED | {"retry_on": ["refused"]}, "breakers": {"max_requests": 9}, "rate_limit": {"rate_per_s": 2.5, "burst": 5}},
        {"retries": JITTERED | {"retry_on": ["timeout", "crashed", "refused"], "statuses": [502, 504], "try_timeout_ms": 700}},
        {"retries": {"retries": 0}, "breakers": {"max_requests": None}, "rate_limit": {"rate_per_s": None}},
        nested(passive_checks(2, 8000)) | {"health": {"on": False}},
    ],
}
CASES = [(name, index) for name in FILES for index in range(len(WISHES[name.partition("-")[0]]))]


def changed(name, index, with_file=True):
    text = FILES[name]
    document = applied(text, CLIENTS)
    wanted = merged(document.config, WISHES[name.partition("-")[0]][index])
    return wanted, proxies.lines_to_change(document, wanted, read(text) if with_file else None)


@pytest.mark.soak_except(*(f"{name}-{index}" for name, index in CASES if name in WISHES or index % 3 == 0))
@pytest.mark.parametrize(("name", "index"), CASES)
def test_the_edited_file_gives_the_wanted_options(name, index):
    wanted, changes = changed(name, index)
    assert changes.exact, changes.text()
    assert behaviour(applied(edited(FILES[name], changes.edits), CLIENTS).options) == behaviour(config_of(wanted))
    _, stored = changed(name, index, with_file=False)
    assert stored.exact and bool(stored.edits) == bool(changes.edits) and "198.51" not in stored.text()


@pytest.mark.parametrize("name", FILES)
def test_every_suggested_lane_can_be_written(name):
    document = applied(FILES[name], CLIENTS)
    assert len(document.compare) >= 2
    for lane in document.compare[1:]:
        changes = proxies.lines_to_change(document, merged(document.config, lane.config), read(FILES[name]))
        assert applied(edited(FILES[name], changes.edits), CLIENTS).proxy.strategy == lane.title


def test_what_cannot_be_written_is_named():
    document = applied(TRAEFIK_COMPOSED)
    changes = proxies.lines_to_change(document, merged(document.config, {"health": {"fall": 3}}))
    assert not changes.exact and "health.fall" in changes.text()
    document = applied(FILES["caddy"])
    assert "snippet" in proxies.lines_to_change(document, merged(document.config, {"health": {"fall": 1}})).text()


class _Ok(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()

    def log_message(self, *_):
        pass


@pytest.fixture
def local_files():
    """The edited files of a product. All their servers are one that the test runs, since both programs start health checks."""
    with ThreadingHTTPServer(("127.0.0.1", 0), _Ok) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()

        def files(product):
            texts = [(name, edited(FILES[name], changed(name, index)[1].edits)) for name, index in CASES if name.startswith(product)]
            return [(name, re.sub(r"[0-9.]{9,}:[0-9]+", f"127.0.0.1:{server.server_port}", text)) for name, text in texts]

        yield files
        server.shutdown()


@pytest.mark.proof
@pytest.mark.skipif(not shutil.which("caddy"), reason="needs Caddy")
def test_caddy_accepts_the_edited_files(local_files, tmp_path):
    for _, text in local_files("caddy"):
        (tmp_path / "Caddyfile").write_text(text)
        command = [shutil.which("caddy"), "validate"]
        result = subprocess.run(command, cwd=tmp_path, env={"HOME": str(tmp_path)}, capture_output=True, check=False, timeout=60)
        assert result.returncode == 0, (text, result.stderr)


@pytest.mark.proof
@pytest.mark.skipif(not shutil.which("traefik"), reason="needs Traefik")
def test_traefik_serves_the_edited_files(local_files, tmp_path):
    """It has no command that checks a file. A router with an invalid service or middleware is left out, so its requests get 404."""
    files = local_files("traefik")
    for number, (name, text) in enumerate(files):
        unique = re.sub(r"\b(shop|pool)\b", rf"\g<1>{number}", text)
        (tmp_path / f"{number}.{'toml' if 'toml' in name else 'yml'}").write_text(unique)
    port = next(programs.port_blocks(1))
    arguments = [word.format(port=port).replace("filename=dynamic.yml", "directory=.") for word in proxy.ARGUMENTS["traefik"]]

    def status(number):
        connection = HTTPConnection("127.0.0.1", port, timeout=30)
        connection.request("GET", "/", headers={"Host": f"shop{number}.example"})
        with connection.getresponse() as response:
            connection.close()
            return response.status

    with programs.running("traefik", [*arguments, "--log.level=INFO"], tmp_path, subprocess.PIPE) as process:
        programs.wait_for_port(process, tmp_path, port)
        any(status(0) != 404 for _ in range(20_000))  # the file is loaded just after the port opens
        statuses = [status(number) for number in range(len(files))]
    with process.stdout:
        log = process.stdout.read()
    assert 404 not in statuses and b"ERR" not in log, (statuses, log)
