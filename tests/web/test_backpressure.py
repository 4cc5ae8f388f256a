"""What distviz requires of every web server: Daphne under each of its commands (patched by simulator/web/backpressure.py), and uvicorn."""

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

pytestmark = pytest.mark.slow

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
    process = subprocess.Popen(
        [sys.executable, "-m", *SERVERS[request.param], "--port", str(port), APPLICATION], cwd=ROOT, stderr=subprocess.DEVNULL
    )
    try:
        wait_for_server(port, process)
        yield port, process
    finally:
        process.terminate()
        process.wait(60)


def ask(port: int, path: str, body=None, **more) -> tuple[int, bytes]:
    """The response status and body for a request on a new connection."""
    with closing(http.client.HTTPConnection("127.0.0.1", port, timeout=60)) as connection:
        connection.request("GET" if body is None else "POST", path, body, **more)
        answer = connection.getresponse()
        return answer.status, answer.read()


def talk(port: int, path: str, head: str, chunks=()) -> tuple[int, bytes]:
    """The response status and body for a request that is sent until the server stops accepting it."""
    with socket.create_connection(("127.0.0.1", port), 60) as wire:
        wire.sendall(f"POST {path} HTTP/1.1\r\nHost: localhost\r\n{head}\r\n\r\n".encode())
        try:
            for chunk in chunks:
                wire.sendall(chunk)
        except OSError:
            pass  # the server stopped reading; its response may still be readable
        with closing(http.client.HTTPResponse(wire)) as answer:
            answer.begin()
            return answer.status, answer.read()


@pytest.mark.proof_rows("plain daphne-False", "uvicorn-False")
@pytest.mark.parametrize("chunked", [False, True])
def test_full_body_is_received(server, chunked):
    pieces = [bytes(size) for size in (1, 70_000, 400_000)]
    headers = {} if chunked else {"Content-Length": str(sum(map(len, pieces)))}
    assert ask(server[0], "/api/recordings/", iter(pieces), headers=headers, encode_chunked=chunked) == (200, b"470001")


def test_keep_alive_connection_is_reused(server):
    with closing(http.client.HTTPConnection("127.0.0.1", server[0], timeout=60)) as connection:
        for size in (0, 5, 300_000, 5):
            connection.request("POST", "/api/recordings/", bytes(size))
            wire = connection.sock
            assert connection.getresponse().read() == str(size).encode()
            assert connection.sock is wire


def test_application_is_called_before_body_is_complete(server):
    assert talk(server[0], "/first", "Content-Length: 900000", [b"begin"]) == (200, b"begin")


def test_two_gigabytes_are_refused_unread(server):
    port, process = server
    before = resident_mb(process.pid)
    status, body = talk(port, "/api/recordings/", "Content-Length: 2147483648")
    assert status == 413 and f"{LIMIT:,}" in json.loads(body)["error"]
    assert resident_mb(process.pid) - before < 10


def test_client_that_keeps_sending_still_gets_413(server):
    status, body = ask(server[0], "/api/recordings/", bytes(30 * LIMIT))
    assert status == 413 and json.loads(body)["error"]


def test_chunked_body_is_rejected_at_the_limit(server):
    chunk = b"f4240\r\n" + bytes(1_000_000) + b"\r\n"
    assert talk(server[0], "/api/recordings/", "Transfer-Encoding: chunked", [chunk] * 20)[0] == 413


def test_exception_returns_500(server):
    assert ask(server[0], "/fail")[0] == 500


@pytest.mark.soak_except("our command", "uvicorn")  # Daphne takes seconds to notice, and has the same patch under both commands
def test_aborted_response_closes_only_its_connection(server):
    with closing(http.client.HTTPConnection("127.0.0.1", server[0], timeout=60)) as other:
        other.connect()
        for _ in range(2):
            with pytest.raises((http.client.IncompleteRead, ConnectionResetError)):
                ask(server[0], "/half")
        assert ask(server[0], "/fail")[0] == 500, "failures are still looked after"
        other.request("POST", "/api/recordings/", b"abc")
        assert other.getresponse().read() == b"3"


@pytest.mark.proof
def test_slow_reader_applies_backpressure(server):
    with closing(http.client.HTTPConnection("127.0.0.1", server[0], timeout=60)) as slow:
        slow.request("GET", "/flood")
        answer = slow.getresponse()
        told = []
        while len(told) < 50 or len(set(told[-50:])) > 1:  # until no more is sent
            told.append(ask(server[0], "/sent"))
        assert 0 < int(told[-1][1]) < PIECES / 4
        assert len(answer.read()) == PIECE * PIECES


def test_application_returns_after_a_large_last_message(server):
    assert ask(server[0], "/large") == (200, bytes(4 * PIECE))
    assert ask(server[0], "/sent") == (200, b"4")
