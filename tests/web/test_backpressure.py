"""What every web server must do for distviz: Daphne by each of its commands, which simulator/web/backpressure.py changes, and uvicorn."""

import http.client
import json
import socket
import subprocess
import sys
from contextlib import closing

import pytest

from distviz.house import free_port
from tests.stack import ROOT, resident_mb, wait_for_server
from tests.web.echo_application import LIMIT, PIECE, PIECES

APPLICATION = "tests.web.echo_application:application"
SERVERS = {
    "our command": ["simulator.web.daphne_guard", "--bind", "127.0.0.1", "--verbosity", "0"],
    "plain daphne": ["daphne", "--bind", "127.0.0.1", "--verbosity", "0"],
    "uvicorn": ["uvicorn", "--log-level", "critical", "--lifespan", "off"],
}


@pytest.fixture(scope="module", params=SERVERS)
def server(request):
    """(port, process) of a server."""
    port = free_port()
    process = subprocess.Popen([sys.executable, "-m", *SERVERS[request.param], "--port", str(port), APPLICATION], cwd=ROOT,
                               stderr=subprocess.DEVNULL)
    try:
        wait_for_server(port, process)
        yield port, process
    finally:
        process.terminate()
        process.wait(60)


def ask(port: int, path: str, body=None, **more) -> tuple[int, bytes]:
    """Status and body of the answer to a request on a connection of its own."""
    with closing(http.client.HTTPConnection("127.0.0.1", port, timeout=60)) as connection:
        connection.request("GET" if body is None else "POST", path, body, **more)
        answer = connection.getresponse()
        return answer.status, answer.read()


def talk(port: int, path: str, head: str, chunks=()) -> tuple[int, bytes]:
    """Status and body of the answer to a request that is sent as far as the server lets it."""
    with socket.create_connection(("127.0.0.1", port), 60) as wire:
        wire.sendall(f"POST {path} HTTP/1.1\r\nHost: localhost\r\n{head}\r\n\r\n".encode())
        try:
            for chunk in chunks:
                wire.sendall(chunk)
        except OSError:
            pass  # it has stopped listening; what it said may still be there
        with closing(http.client.HTTPResponse(wire)) as answer:
            answer.begin()
            return answer.status, answer.read()


@pytest.mark.quick_rows("uvicorn-True")
@pytest.mark.parametrize("chunked", [False, True])
def test_a_body_arrives_whole(server, chunked):
    pieces = [bytes(size) for size in (1, 70_000, 400_000)]
    headers = {} if chunked else {"Content-Length": str(sum(map(len, pieces)))}
    assert ask(server[0], "/api/recordings/", iter(pieces), headers=headers, encode_chunked=chunked) == (200, b"470001")


def test_one_connection_carries_several_requests(server):
    with closing(http.client.HTTPConnection("127.0.0.1", server[0], timeout=60)) as connection:
        for size in (0, 5, 300_000, 5):
            connection.request("POST", "/api/recordings/", bytes(size))
            wire = connection.sock
            assert connection.getresponse().read() == str(size).encode()
            assert connection.sock is wire


def test_the_application_is_asked_before_the_body_is_there(server):
    assert talk(server[0], "/first", "Content-Length: 900000", [b"begin"]) == (200, b"begin")


def test_two_gigabytes_are_refused_unread(server):
    port, process = server
    before = resident_mb(process.pid)
    status, body = talk(port, "/api/recordings/", "Content-Length: 2147483648")
    assert status == 413 and f"{LIMIT:,}" in json.loads(body)["error"]
    assert resident_mb(process.pid) - before < 10


def test_who_sends_on_reads_the_refusal_all_the_same(server):
    status, body = ask(server[0], "/api/recordings/", bytes(30 * LIMIT))
    assert status == 413 and json.loads(body)["error"]


def test_an_endless_body_is_refused_where_it_goes_over(server):
    chunk = b"f4240\r\n" + bytes(1_000_000) + b"\r\n"
    assert talk(server[0], "/api/recordings/", "Transfer-Encoding: chunked", [chunk] * 20)[0] == 413


def test_a_failure_is_an_answer(server):
    assert ask(server[0], "/fail")[0] == 500


def test_an_answer_that_breaks_off_closes_its_own_connection_alone(server):
    with closing(http.client.HTTPConnection("127.0.0.1", server[0], timeout=60)) as other:
        other.connect()
        for _ in range(2):
            with pytest.raises((http.client.IncompleteRead, ConnectionResetError)):
                ask(server[0], "/half")
        assert ask(server[0], "/fail")[0] == 500, "failures are still looked after"
        other.request("POST", "/api/recordings/", b"abc")
        assert other.getresponse().read() == b"3"


@pytest.mark.quick_rows("uvicorn")
def test_an_answer_waits_for_a_client_that_does_not_read(server):
    with closing(http.client.HTTPConnection("127.0.0.1", server[0], timeout=60)) as slow:
        slow.request("GET", "/flood")
        answer = slow.getresponse()
        told = []
        while len(told) < 50 or len(set(told[-50:])) > 1:  # until no more is sent
            told.append(ask(server[0], "/sent"))
        assert 0 < int(told[-1][1]) < PIECES / 4
        assert len(answer.read()) == PIECE * PIECES
