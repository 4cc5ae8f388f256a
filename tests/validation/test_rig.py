"""The rig's own parts, without a real proxy and without waiting."""

import select
import socket
import sys
from contextlib import closing
from statistics import fmean

import pytest

from tests.validation import measure
from tests.validation.cases import SETUPS
from tests.validation.rig import programs
from tests.validation.rig.backend import Backend
from tests.validation.rig.loop import Loop, header, read_head
from tests.validation.rig.proxy import Client
from tests.validation.setups import HOST, Application, Errors, Request, Server, Setup

pytestmark = pytest.mark.slow

REQUEST = b"GET / HTTP/1.1\r\nX-Work: 0.000002\r\n\r\n"
CHECK = b"GET /health HTTP/1.1\r\n\r\n"
needs_socket_filters = pytest.mark.skipif(sys.platform != "linux", reason="Socket filters need Linux.")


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
    response = call(backend, REQUEST)
    assert (header(response, b"x-server"), header(response, b"x-spent")) == (b"7", b"0.000002")


@pytest.mark.parametrize(("when", "spent"), [("at_once", b"0.000000"), ("after_work", b"0.000002")])
def test_a_failing_server_responds_with_its_status_until_the_errors_end(backend, when, spent):
    backend.fail(Errors(0, 7, share=1, status=503, when=when))
    response = call(backend, REQUEST)
    assert (response[9:12], header(response, b"x-spent")) == (b"503", spent)
    backend.fail(Errors(0, 7, share=0))
    assert call(backend, REQUEST)[9:12] == b"200"


@pytest.mark.parametrize("queued", [False, True])
@pytest.mark.parametrize(("sees_errors", "status"), [(False, b"200"), (True, b"500")])
def test_a_check_fails_only_if_it_sees_errors(backend, queued, sees_errors, status):
    backend.application = Application(queued, sees_errors)
    backend.fail(Errors(0, 7, share=1))
    assert call(backend, CHECK)[9:12] == status


def test_a_check_waits_behind_requests_only_if_checks_queue(backend):
    address = (HOST, backend.port)
    with socket.create_connection(address) as request:
        request.send(b"GET / HTTP/1.1\r\nX-Work: 3600\r\n\r\n")
        backend.loop.run(lambda: bool(backend.running))
        assert call(backend, CHECK)[9:12] == b"200"
        backend.application = Application(checks_queue=True)
        with socket.create_connection(address) as check:
            check.send(CHECK)
            backend.loop.run(lambda: bool(backend.queue))
    assert [job.is_check for job in backend.queue] == [True]


@needs_socket_filters
def test_connecting_to_an_unreachable_server_hangs(backend):
    backend.unreachable()
    with pytest.raises(TimeoutError):
        socket.create_connection((HOST, backend.port), timeout=0.05)
    backend.reachable()
    assert call(backend, REQUEST)[9:12] == b"200"


@needs_socket_filters
def test_an_unreachable_server_holds_its_response_back(backend):
    backend.pause()
    with socket.create_connection((HOST, backend.port)) as sock:
        sock.send(REQUEST)
        backend.loop.run(lambda: bool(backend.queue))
        backend.unreachable()
        backend.resume()
        backend.loop.run(lambda: not backend.running)
        assert select.select([sock], [], [], 0)[0] == []
        backend.reachable()
        assert read_head(sock)[9:12] == b"200"


@pytest.mark.parametrize(("post_share", "method"), [(0, b"GET"), (1, b"POST")])
def test_the_client_sends_its_share_of_posts(post_share, method):
    loop = Loop()
    with socket.create_server((HOST, 0)) as listener:
        Client(loop, listener.getsockname()[1], 0, post_share).send(Request(0, 0.1, "/", HOST))
        with listener.accept()[0] as sock:
            assert read_head(sock).startswith(method + b" / ")
    loop.shut_down()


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
