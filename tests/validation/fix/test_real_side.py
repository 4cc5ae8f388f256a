"""The traffic, the patched files and the order of the real runs, without a real proxy and without waiting."""

import difflib
import random
import shutil
import socket
from statistics import fmean, pvariance

import pytest

from tests.validation.fix import measure
from tests.validation.fix.cases import SETUPS
from tests.validation.fix.deployment import ADDRESS, apply_patch, deploy
from tests.validation.fix.traffic import Service
from tests.validation.rig.loop import Loop
from tests.validation.rig.programs import RigError
from tests.validation.setups import Request
from tests.validation.stress import rig
from tests.validation.stress.trial import Record, Trial

WEIGHTS = SETUPS["fix-nginx-weights"]
ORIGINAL = WEIGHTS.file.read_text(encoding="utf-8")
BACKUP = "        server 127.0.0.1:9126"
LARGER = ORIGINAL.replace(BACKUP, f"        server 192.0.2.7:8080;\n{BACKUP}")


@pytest.mark.parametrize(
    ("service", "scv"),
    [
        (Service("exponential", 200), 1),
        (Service("erlang", 200, 4), 0.25),
        (Service("hyperexponential", 200, 2), 2),
        (Service("lognormal", 200, 0.5), 0.284),
    ],
)
def test_service_times_have_their_mean_and_variance(service, scv):
    rng = random.Random(1)
    drawn = [service.draw_s(rng) for _ in range(20_000)]
    assert fmean(drawn) == pytest.approx(0.2, rel=0.03)
    assert pvariance(drawn) / fmean(drawn) ** 2 == pytest.approx(scv, rel=0.1)


@pytest.mark.parametrize("setup", SETUPS.values(), ids=SETUPS)
def test_a_run_differs_from_the_file_only_in_its_ports(setup):
    original = setup.file.read_text(encoding="utf-8")
    assert deploy(setup, original, setup.port).config == original
    moved = deploy(setup, original, 30_000)
    assert f":{setup.port}" not in moved.config
    assert set(ADDRESS.findall(moved.config)) - {"127.0.0.1:30000"} == {f"127.0.0.1:{30_001 + n}" for n in range(len(setup.servers))}


def test_a_new_server_gets_the_port_of_its_place_in_the_file():
    deployment = deploy(WEIGHTS, LARGER, 30_000, added=[0])
    assert "server 127.0.0.1:30006;\n        server 127.0.0.1:30007  backup;" in deployment.config
    assert [server.workers for server in deployment.servers] == [4, 4, 2, 2, 2, 4, 2]


def test_no_proxy_is_started_with_an_address_that_is_not_the_rigs():
    with pytest.raises(RigError, match=r"127\.0\.0\.1:5432"):
        deploy(WEIGHTS, LARGER.replace("192.0.2.7:8080", "127.0.0.1:5432"), 30_000)


@pytest.mark.skipif(not shutil.which("patch"), reason="needs the program patch")
def test_a_patch_has_to_match_the_file_exactly():
    patch = "".join(difflib.unified_diff(ORIGINAL.splitlines(keepends=True), LARGER.splitlines(keepends=True), "a", "b"))
    assert apply_patch(WEIGHTS, f"# A warning\n{patch}") == LARGER
    with pytest.raises(RigError, match="does not apply"):
        apply_patch(WEIGHTS, patch.replace("9123 ", "9123"))


def test_a_client_returns_its_own_cookie():
    loop = Loop()
    client, request = rig.RecordingClient(loop, 0, 0), Request(0, 1, "/", "127.0.0.2", "POST")
    ours, theirs = socket.socketpair()
    with theirs:
        theirs.send(b"HTTP/1.1 200 OK\r\nSet-Cookie: Node=A1; Path=/\r\n\r\n")
        client._receive(request, ours)
    loop.shut_down()
    assert client._head(request).startswith(b"POST / ") and b"\r\nCookie: Node=A1\r\n" in client._head(request)
    assert b"Cookie" not in client._head(request._replace(client="127.0.0.3"))


@pytest.mark.parametrize(("lateness", "kept", "repeated"), [([3], 3, 0), ([99, 4], 4, 1), ([99, 98, 97], 97, 2)])
def test_only_a_late_run_is_repeated(monkeypatch, lateness, kept, repeated):
    remaining = iter(lateness)
    monkeypatch.setattr(measure.programs, "version", lambda _program: "1.0.0")
    monkeypatch.setattr(measure, "run_trial", lambda *_arguments: rig.Observed([Record(0, 0.5)], next(remaining)))
    monkeypatch.setattr(measure.Worker, "port", 30_000, raising=False)
    monkeypatch.setattr(measure.Worker, "start_lock", rig.NO_LOCK, raising=False)
    run = measure._measure_run(measure.Job("run", WEIGHTS, ORIGINAL, [], Trial(1, 0, ()), 2000, seed=1)).run
    assert (run["counts"], run["late_ms"], run["repeated"]) == ([1, 1, 0], kept, repeated)
