"""The rig's own parts, without a real proxy and without waiting."""

import socket
from contextlib import closing
from statistics import fmean

import pytest

from tests.validation import measure
from tests.validation.cases import SETUPS
from tests.validation.rig import programs
from tests.validation.rig.backend import Backend
from tests.validation.rig.loop import Loop, header, read_head
from tests.validation.setups import HOST, Server, Setup


@pytest.fixture
def backend():
    loop = Loop()
    started = Backend(loop, 7, Server(), next(programs.port_blocks(1)))
    yield started
    started.close()
    loop.shut_down()


def call(backend: Backend, head: bytes) -> bytes:
    responses = []
    with closing(socket.create_connection((HOST, backend.port))) as sock:
        sock.send(head)
        backend.loop.watch(sock, lambda readable: responses.append(read_head(readable)))
        backend.loop.run(lambda: bool(responses))
        backend.loop.unwatch(sock)
    return responses[0]


def test_a_crashed_server_refuses_connections_until_it_restarts(backend):
    backend.crash()
    with pytest.raises(ConnectionRefusedError):
        call(backend, b"")
    backend.restart()
    response = call(backend, b"GET / HTTP/1.1\r\nX-Work: 0.000002\r\n\r\n")
    assert (header(response, b"x-server"), header(response, b"x-spent")) == (b"7", b"0.000002")


def test_missing_programs_are_named_with_their_packages(monkeypatch):
    monkeypatch.setattr(programs, "find", lambda program: "/usr/sbin/nginx" if program == "nginx" else None)
    with pytest.raises(programs.RigError, match=r"etcd, haproxy\. On Debian: apt-get install etcd-server haproxy\."):
        measure.measure(["a1-nginx-rr", "a1-haproxy-rr", "c-etcd"], parallel=1)


def test_a_late_run_is_repeated_a_bounded_number_of_times(monkeypatch):
    lateness = iter([99, 3, 99, 99, 4, 5, 6])
    monkeypatch.setattr(programs, "version", lambda program: "1.0.0")
    monkeypatch.setattr(measure.proxy, "run", lambda setup, port: ({"client_late_p99_ms": next(lateness)}, b"log"))
    measurement = measure._measure_case(measure.Task("a2-nginx-two", 0, None)).measurement
    assert ([run["client_late_p99_ms"] for run in measurement["runs"]], measurement["repeated"]) == ([3, 99, 4, 5, 6], 2)


@pytest.mark.proof
@pytest.mark.parametrize("work", ["exponential", "lognormal", "bimodal"])
def test_traffic_has_the_stated_rate_and_mean_work(work):
    requests = Setup("", "", "nginx", "", rate=100, seconds=400, work=work).requests()
    assert len(requests) == pytest.approx(40_000, rel=0.02)
    assert fmean(request.work_s for request in requests) == pytest.approx(0.1, rel=0.03)


def test_clients_stay_on_loopback():
    assert all(request.client.startswith("127.") for request in SETUPS["n7-haproxy-source"].requests())
