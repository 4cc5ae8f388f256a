"""The requests, the mock servers and the files that a real proxy gets. No proxy runs here."""

import shutil
import sys
from collections import Counter
from time import monotonic

import pytest

from tests.validation.patches.cases import CASES, Request, draw_requests
from tests.validation.patches.client import Client, Exchange
from tests.validation.patches.criteria import Counts
from tests.validation.patches.deployment import apply_patch, move_ports, prepare_files, reserve_ports
from tests.validation.patches.run import count_outcomes
from tests.validation.patches.servers import Server, choose_status
from tests.validation.patches.setups import LOG, list_names, read_setup
from tests.validation.rig.loop import Loop
from tests.validation.rig.programs import RigError

pytestmark = pytest.mark.slow

NODE = read_setup("node")


def test_a_seed_decides_the_requests():
    first, again, other = (draw_requests(NODE, CASES["none"], seed) for seed in "aab")
    assert first == again != other


def test_a_burst_triples_the_load():
    requests = draw_requests(NODE, CASES["burst"], "a")
    in_burst = sum(10 <= request.at_s < 12 for request in requests)
    assert in_burst == pytest.approx(3 * 2 * NODE.rate_per_s, rel=0.15)
    assert len(requests) - in_burst == pytest.approx(28 * NODE.rate_per_s, rel=0.1)


def test_outcomes_are_counted_by_the_kind_of_request():
    fates = [
        ("usual", "GET", 0.1, True),
        ("usual", "GET", 2.1, True),
        ("usual", "PATCH", None, False),
        ("usual", "POST", 0.1, True),
        ("long", "GET", 45, True),
        ("sse", "GET", 3, False),
        ("broken", "POST", 0.1, False),
    ]
    exchanges = [Exchange(number, Request(0, kind, method, "/", 0), 0, b"", *fate) for number, (kind, method, *fate) in enumerate(fates)]
    counts = count_outcomes(exchanges, {0: 2, 3: 1, 6: 2}, late_s=2)
    assert counts == Counts(requests=4, bad_requests=2, posts=2, bad_posts=1, long=2, unfinished=1, repeated_posts=1)


@pytest.mark.parametrize(
    ("settings", "path", "host", "status"),
    [
        ({}, "/any", "pool", 200),
        ({"not_found": ["/"]}, "/?probe", "pool", 404),
        ({"not_found": ["*"]}, "/healthz", "pool", 404),
        ({"not_found": ["*"]}, "/v1/items", "pool", 200),
        ({"not_found": ["*"], "health_paths": ["/ready"]}, "/ready", "pool", 200),
        ({"needs_host": True}, "/", "pool", 400),
        ({"needs_host": True}, "/", "shop.example:80", 200),
    ],
)
def test_the_setup_decides_the_status_of_a_health_check(settings, path, host, status):
    assert choose_status(NODE.model_copy(update=settings), f"GET {path} HTTP/1.1\r\nHost: {host}".encode(), "check") == status


@pytest.mark.skipif(sys.platform != "linux", reason="the client's users need Linux's loopback addresses")
@pytest.mark.parametrize(
    ("fault", "kind", "status", "executions"),
    [(None, "usual", 200, 1), (None, "broken", 500, 1), (None, "websocket", 101, 0), ("errors", "usual", 500, 1), ("crash", "usual", 0, 0)],
)
def test_the_client_sees_what_the_server_does(fault, kind, status, executions):
    loop, begun = Loop(), Counter()
    exchange = Exchange(7, Request(0, kind, "GET", "/", 0), monotonic())
    with reserve_ports() as port:
        server, client = Server(loop, NODE, port, begun), Client(loop, port, NODE.host)
        server.begin_fault(fault)
        client.send(exchange)
        loop.run(lambda: not client.open_requests or monotonic() > exchange.due + 30)
        server.close()
        loop.shut_down()
    assert (exchange.status, exchange.is_ok, begun[7]) == (status, status in (101, 200), executions)


def test_two_runs_never_share_a_port():
    with reserve_ports() as first, reserve_ports() as second:
        assert abs(first - second) > 30


def test_only_placeholder_ports_move():
    assert move_ports(":21000 127.0.0.1:21029 127.0.0.1:41486 21001", 21000, 30000) == ":30000 127.0.0.1:30029 127.0.0.1:41486 21001"


@pytest.mark.parametrize("name", list_names())
def test_a_setup_has_a_log_and_only_the_rigs_addresses(name):
    setup = read_setup(name)
    assert (setup.folder / LOG).exists()
    assert f"127.0.0.1:{setup.servers[0]}" in "".join(prepare_files(setup).values())


@pytest.mark.parametrize(
    ("name", "old", "new"),
    [
        ("node", "127.0.0.1:21003", "192.0.2.1:21003"),
        ("node", "127.0.0.1:21003", "127.0.0.1:8080"),
        ("node", "127.0.0.1:21003", "app.example"),
        ("node", "listen 127.0.0.1:21000", "listen 21000"),
        ("hapapi", "bind 127.0.0.1:21000", "bind :21000"),
        ("hapapi", "127.0.0.1:21002", "192.0.2.1"),
        ("caddy", "127.0.0.1:21003", "app:21003"),
        ("caddy", "admin off", ""),
    ],
)
def test_files_with_another_address_are_refused(name, old, new):
    with pytest.raises(RigError, match=new.split()[-1] if new else old):
        prepare_files(read_setup(name).model_copy(update={"replace": {old: new}}))


@pytest.mark.skipif(not shutil.which("patch"), reason="needs the program patch")
def test_a_patch_has_to_match_the_files_exactly():
    diff = "--- a/sites/one\n+++ b/sites/one\n@@ -1,2 +1,2 @@\n a\n-b\n+c\n"
    assert apply_patch({"main": "", "sites/one": "a\nb\n"}, "main", diff) == {"main": "", "sites/one": "a\nc\n"}
    with pytest.raises(RigError, match="does not apply"):
        apply_patch({"main": "", "sites/one": "x\nb\n"}, "main", diff)
